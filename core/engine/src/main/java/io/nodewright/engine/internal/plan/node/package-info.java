/// Maintains a node's status, taint, health checks and reboot state.
@NullMarked
package io.nodewright.engine.internal.plan.node;

import org.jspecify.annotations.NullMarked;
