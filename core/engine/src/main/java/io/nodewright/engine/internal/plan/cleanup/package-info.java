/// Releases nodes that are no longer managed, and creates and deletes ConfigMaps.
@NullMarked
package io.nodewright.engine.internal.plan.cleanup;

import org.jspecify.annotations.NullMarked;
