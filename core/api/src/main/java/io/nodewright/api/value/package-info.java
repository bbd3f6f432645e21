/// Parsers for common Kubernetes values: durations, quantities, timestamps, label selectors and
/// tolerations. Malformed input gives an empty result, and the caller reports the field at fault.
@NullMarked
package io.nodewright.api.value;

import org.jspecify.annotations.NullMarked;
