/// What stage Jobs and interrupt Jobs have in common: node order, pauses and wait reasons.
@NullMarked
package io.nodewright.engine.internal.plan.job;

import org.jspecify.annotations.NullMarked;
