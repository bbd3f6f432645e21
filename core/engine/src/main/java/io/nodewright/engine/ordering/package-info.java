/// The order in which NodeWrights run: priority, sequencing, and the effect of pausing or disabling
/// an earlier one.
@NullMarked
package io.nodewright.engine.ordering;

import org.jspecify.annotations.NullMarked;
