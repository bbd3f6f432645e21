/// The operations that the engine can request, as data: one record for each. The controller and the
/// CLI switch over all of them, so the compiler shows every place that must handle a new one.
@NullMarked
package io.nodewright.engine.action;

import org.jspecify.annotations.NullMarked;
