/// Pods on draining nodes: their views, eviction requests, and the annotation that lists those
/// blocking a drain.
@NullMarked
package io.nodewright.api.pod;

import org.jspecify.annotations.NullMarked;
