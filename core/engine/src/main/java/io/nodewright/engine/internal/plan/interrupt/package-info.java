/// Starts interrupts and records their results.
@NullMarked
package io.nodewright.engine.internal.plan.interrupt;

import org.jspecify.annotations.NullMarked;
