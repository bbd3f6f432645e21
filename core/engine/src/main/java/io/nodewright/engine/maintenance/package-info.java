/// The model of MaintenancePolicies: their rules, slots and status.
@NullMarked
package io.nodewright.engine.maintenance;

import org.jspecify.annotations.NullMarked;
