/// Renders plans as status, conditions and events.
@NullMarked
package io.nodewright.engine.internal.report;

import org.jspecify.annotations.NullMarked;
