/// Derives facts about a NodeWright and its nodes from the snapshot. Decides nothing.
@NullMarked
package io.nodewright.engine.internal.facts;

import org.jspecify.annotations.NullMarked;
