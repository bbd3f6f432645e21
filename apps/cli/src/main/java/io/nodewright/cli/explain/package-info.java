/// The logic behind `explain` and `events`: runs the engine on the current cluster state to find
/// out what each node is waiting for, and reads the operator's events.
@NullMarked
package io.nodewright.cli.explain;

import org.jspecify.annotations.NullMarked;
