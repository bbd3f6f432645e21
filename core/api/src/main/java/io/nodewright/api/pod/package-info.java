/// Pods on nodes that are emptied, their evictions, and what is recorded of those that stay.
@NullMarked
package io.nodewright.api.pod;

import org.jspecify.annotations.NullMarked;
