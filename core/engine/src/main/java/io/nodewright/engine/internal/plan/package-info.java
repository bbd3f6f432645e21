/// Turns facts and admission into actions and wait reasons for each node.
@NullMarked
package io.nodewright.engine.internal.plan;

import org.jspecify.annotations.NullMarked;
