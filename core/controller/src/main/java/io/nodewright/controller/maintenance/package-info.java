/// Gathers the facts for MaintenancePolicies and stores the engine's allocation of their slots.
@NullMarked
package io.nodewright.controller.maintenance;

import org.jspecify.annotations.NullMarked;
