/// Selects nodes by name or pattern, and builds the tables and JSON that show nodes and their
/// packages.
@NullMarked
package io.nodewright.cli.nodes;

import org.jspecify.annotations.NullMarked;
