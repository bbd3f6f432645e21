/// Invariants, checked after every step against the stored objects and the hosts. They use neither
/// the operator's caches nor the engine's rules, so that they cannot share its bugs. A "record" is
/// one package's entry in a node's `nodeState` annotation.
///
/// The operator decides on each write from caches that lag. That "decision" is therefore held only
/// to facts older than the run's longest watch delay ([CheckContext#known]).
@NullMarked
package io.nodewright.simulation.invariant;

import org.jspecify.annotations.NullMarked;
