/// Caches facts, plans and decisions for speed. Results are the same with or without it.
@NullMarked
package io.nodewright.engine.internal.cache;

import org.jspecify.annotations.NullMarked;
