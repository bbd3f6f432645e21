/// The revisions of `spec.packages`, the settings and annotations that control their rollout, and
/// each node's history. Depends only on the package lifecycle.
@NullMarked
package io.nodewright.engine.revision;

import org.jspecify.annotations.NullMarked;
