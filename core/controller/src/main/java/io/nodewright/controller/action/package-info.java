/// Executes decisions as one ordered sequence of actions per node, on many nodes at a time. Each
/// write is conditional on the state that the decision saw. A failure ends only its own sequence,
/// and a later reconcile decides again.
@NullMarked
package io.nodewright.controller.action;

import org.jspecify.annotations.NullMarked;
