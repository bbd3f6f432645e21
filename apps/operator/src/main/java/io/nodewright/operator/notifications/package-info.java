/// Reports rollouts to chat and CloudEvents receivers. It reads the controller's caches and writes
/// only its own ConfigMap, so it cannot block a rollout.
@NullMarked
package io.nodewright.operator.notifications;

import org.jspecify.annotations.NullMarked;
