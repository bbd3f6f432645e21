/// Invariants, checked after every step against what the API server stores and what ran on the
/// hosts. They use neither the operator's caches nor the engine's rules, so that they cannot share
/// its bugs.
///
/// A write is checked only against what its decision must have known: facts older than the run's
/// longest watch delay ([CheckContext#known]).
@NullMarked
package io.nodewright.simulation.invariant;

import org.jspecify.annotations.NullMarked;
