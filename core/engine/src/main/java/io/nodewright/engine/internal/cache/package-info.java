/// Reuses facts, plans and decisions. No rule depends on this package, and it never changes a
/// result.
@NullMarked
package io.nodewright.engine.internal.cache;

import org.jspecify.annotations.NullMarked;
