/// The operator's entry point, which wires the subpackages together, and process-wide concerns such
/// as heap size.
@NullMarked
package io.nodewright.operator;

import org.jspecify.annotations.NullMarked;
