/// What is shown of nodes and their packages: choosing nodes, rows, counts.
@NullMarked
package io.nodewright.cli.nodes;

import org.jspecify.annotations.NullMarked;
