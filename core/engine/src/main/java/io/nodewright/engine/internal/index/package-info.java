/// Indexes the nodes of a snapshot by selector and stored state.
@NullMarked
package io.nodewright.engine.internal.index;

import org.jspecify.annotations.NullMarked;
