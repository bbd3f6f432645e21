/// Rules that the engine shares with this project's other modules. They are not part of the
/// supported Java API, and depend on no internal package but `values`.
@NullMarked
package io.nodewright.engine.internal.shared;

import org.jspecify.annotations.NullMarked;
