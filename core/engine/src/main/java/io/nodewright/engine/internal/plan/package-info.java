/// Plans each node's actions and wait reasons, from its state and whether work may start on it.
@NullMarked
package io.nodewright.engine.internal.plan;

import org.jspecify.annotations.NullMarked;
