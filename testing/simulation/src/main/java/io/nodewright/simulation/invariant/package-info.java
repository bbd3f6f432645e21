/// Invariants, checked after every step against what the API server stores and what ran on the
/// hosts. They use neither the operator's caches nor the engine's rules, since a rule always agrees
/// with itself.
///
/// A write is held only to what its decision could have known: facts older than the run's longest
/// watch delay ([Moment#known]).
@NullMarked
package io.nodewright.simulation.invariant;

import org.jspecify.annotations.NullMarked;
