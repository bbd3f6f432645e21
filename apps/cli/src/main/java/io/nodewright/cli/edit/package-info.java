/// Edits of nodes and batch state. Each patch is computed from the object as it was read, and is
/// recomputed after a conflict.
@NullMarked
package io.nodewright.cli.edit;

import org.jspecify.annotations.NullMarked;
