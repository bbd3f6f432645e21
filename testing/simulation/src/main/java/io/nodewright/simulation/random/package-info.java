/// Stateless randomness: each value is a function of the seed and a key, never of earlier draws.
@NullMarked
package io.nodewright.simulation.random;

import org.jspecify.annotations.NullMarked;
