/// Runs the health checks of MaintenancePolicies and stores the slots that the engine allocates.
@NullMarked
package io.nodewright.controller.maintenance;

import org.jspecify.annotations.NullMarked;
