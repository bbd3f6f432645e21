/// Executes decisions: one ordered sequence per node, many nodes at a time, every write under the
/// precondition it was decided on. A failure ends only its own sequence, and a later reconcile
/// decides again.
@NullMarked
package io.nodewright.controller.action;

import org.jspecify.annotations.NullMarked;
