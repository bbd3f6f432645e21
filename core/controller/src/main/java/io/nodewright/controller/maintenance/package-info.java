/// Runs the health checks of MaintenancePolicies, and stores in each policy's status which nodes
/// the engine allows to be disrupted (the policy's slots).
@NullMarked
package io.nodewright.controller.maintenance;

import org.jspecify.annotations.NullMarked;
