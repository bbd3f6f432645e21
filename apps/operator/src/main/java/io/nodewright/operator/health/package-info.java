/// The liveness and readiness probes, served over plain HTTP. A replica does not have to be the
/// leader to be ready.
@NullMarked
package io.nodewright.operator.health;

import org.jspecify.annotations.NullMarked;
