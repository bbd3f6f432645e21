/// Decides when a `configMap` edit is copied to the package's ConfigMap, and resets the stages that
/// it affects.
@NullMarked
package io.nodewright.engine.internal.plan.config;

import org.jspecify.annotations.NullMarked;
