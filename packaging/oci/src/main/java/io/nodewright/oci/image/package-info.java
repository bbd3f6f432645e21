/// Reads and writes images as OCI layout directories and as archives for `ctr`, `docker` and
/// `podman`. Combines layers with a configuration, a manifest and a name.
@NullMarked
package io.nodewright.oci.image;

import org.jspecify.annotations.NullMarked;
