/// Type-checks and evaluates CEL expressions over a Node. Start at `NodeExpressions`.
@NullMarked
package io.nodewright.cel;

import org.jspecify.annotations.NullMarked;
