/// Runs the steps of one mode of a package. Decides which steps run, with which arguments and
/// environment, and whether they succeeded, and orders the writes of markers, logs and history.
@NullMarked
package io.nodewright.agent.step;

import org.jspecify.annotations.NullMarked;
