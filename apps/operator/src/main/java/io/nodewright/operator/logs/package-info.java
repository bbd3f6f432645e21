/// Logging: one JSON object per line on stderr. It is configured in code at startup, and nowhere
/// else.
@NullMarked
package io.nodewright.operator.logs;

import org.jspecify.annotations.NullMarked;
