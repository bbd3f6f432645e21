/// Runs the CEL and Prometheus health checks of MaintenancePolicies.
@NullMarked
package io.nodewright.operator.checks;

import org.jspecify.annotations.NullMarked;
