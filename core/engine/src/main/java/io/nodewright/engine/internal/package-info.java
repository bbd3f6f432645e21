/// The engine's implementation. Nothing in this package or below it is public API.
@NullMarked
package io.nodewright.engine.internal;

import org.jspecify.annotations.NullMarked;
