/// Starts stages and records their results.
@NullMarked
package io.nodewright.engine.internal.plan.stage;

import org.jspecify.annotations.NullMarked;
