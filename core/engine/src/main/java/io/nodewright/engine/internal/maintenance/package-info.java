/// MaintenancePolicies: their checks, and the allocation of their slots.
@NullMarked
package io.nodewright.engine.internal.maintenance;

import org.jspecify.annotations.NullMarked;
