/// Rollout control: what each node's attempt at a change has shown, and what `pauseAt`, `onFailure`
/// and the revision history make of it.
@NullMarked
package io.nodewright.engine.internal.control;

import org.jspecify.annotations.NullMarked;
