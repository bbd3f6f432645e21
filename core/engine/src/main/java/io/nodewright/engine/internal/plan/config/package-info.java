/// Delivers `configMap` edits.
@NullMarked
package io.nodewright.engine.internal.plan.config;

import org.jspecify.annotations.NullMarked;
