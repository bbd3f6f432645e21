/// Collects a node's edits, actions and wait reasons while the rules run.
@NullMarked
package io.nodewright.engine.internal.plan.work;

import org.jspecify.annotations.NullMarked;
