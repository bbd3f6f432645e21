/// Container images without a container engine: reproducible [layers][io.nodewright.oci.layer],
/// [layouts and archives][io.nodewright.oci.image], and a [registry
/// client][io.nodewright.oci.registry].
@NullMarked
package io.nodewright.oci;

import org.jspecify.annotations.NullMarked;
