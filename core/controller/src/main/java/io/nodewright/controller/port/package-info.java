/// The controller's interfaces to the outside world, [KubeApi], [Scheduler] and [HealthProbe], and
/// their supporting types.
@NullMarked
package io.nodewright.controller.port;

import org.jspecify.annotations.NullMarked;
