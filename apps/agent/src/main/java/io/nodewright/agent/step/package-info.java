/// Runs the steps of one mode of a package. Decides which steps run, their arguments and
/// environment, and whether they succeeded. Also sets the order in which markers, logs and history
/// are written.
@NullMarked
package io.nodewright.agent.step;

import org.jspecify.annotations.NullMarked;
