/// Whose turn it is: priority and sequencing between NodeWrights, pause and disable.
@NullMarked
package io.nodewright.engine.ordering;

import org.jspecify.annotations.NullMarked;
