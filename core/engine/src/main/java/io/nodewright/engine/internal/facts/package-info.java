/// Derives facts about a NodeWright and its nodes from the snapshot, without planning any action.
@NullMarked
package io.nodewright.engine.internal.facts;

import org.jspecify.annotations.NullMarked;
