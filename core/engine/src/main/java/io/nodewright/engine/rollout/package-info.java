/// The batch algorithm, which chooses the nodes to work on next, and its inputs: selectors, taints,
/// budgets, compartments and growth strategies.
@NullMarked
package io.nodewright.engine.rollout;

import org.jspecify.annotations.NullMarked;
