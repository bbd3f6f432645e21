/// Cordons, drains and uncordons a node.
@NullMarked
package io.nodewright.engine.internal.plan.drain;

import org.jspecify.annotations.NullMarked;
