/// Invariants, checked after every step against the stored objects and the hosts. They use neither
/// the operator's caches nor the engine's rules, so that they cannot share its bugs. A "record" is
/// one package's entry in a node's `nodeState` annotation.
///
/// The operator's caches lag, so an invariant expects a write to respect only the facts that were
/// older than the run's longest watch delay when the write was decided ([CheckContext#known]).
@NullMarked
package io.nodewright.simulation.invariant;

import org.jspecify.annotations.NullMarked;
