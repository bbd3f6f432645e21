/// Invariants, checked after every step against the stored objects and the hosts. They use neither
/// the operator's caches nor the engine's rules, so that they cannot share its bugs. A "record" is
/// one package's entry in a node's `nodeState` annotation.
///
/// The operator's caches lag. It "must have seen" a change only if, when it decided on a write, the
/// change was older than the run's longest watch delay ([CheckContext#known]).
@NullMarked
package io.nodewright.simulation.invariant;

import org.jspecify.annotations.NullMarked;
