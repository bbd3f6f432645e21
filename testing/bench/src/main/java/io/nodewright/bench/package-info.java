/// Benchmarks that reproduce the figures in the documentation. Only compare results from the same
/// machine. Ours are in `docs/development/benchmarks.md`.
@NullMarked
package io.nodewright.bench;

import org.jspecify.annotations.NullMarked;
