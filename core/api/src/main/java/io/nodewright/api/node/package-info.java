/// Converts Nodes to the engine's [NodeView], and builds patches that are conditional on the values
/// a decision was based on. A malformed annotation is reported in the view, never thrown.
@NullMarked
package io.nodewright.api.node;

import org.jspecify.annotations.NullMarked;
