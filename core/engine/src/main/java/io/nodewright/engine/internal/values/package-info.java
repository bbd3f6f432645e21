/// Internal value types that depend only on the JDK, so that every engine package may use them.
@NullMarked
package io.nodewright.engine.internal.values;

import org.jspecify.annotations.NullMarked;
