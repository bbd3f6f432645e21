/// Reads and writes image layers. Packing is reproducible: entries are sorted, and all have owner
/// 0:0 and the same timestamp.
@NullMarked
package io.nodewright.oci.layer;

import org.jspecify.annotations.NullMarked;
