/// The controller's two ports, [KubeApi] and [Scheduler], and the types that go with them.
@NullMarked
package io.nodewright.controller.port;

import org.jspecify.annotations.NullMarked;
