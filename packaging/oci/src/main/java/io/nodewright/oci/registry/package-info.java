/// Pushes and pulls images with the OCI distribution protocol, using the user's `docker` or
/// `podman` credentials.
@NullMarked
package io.nodewright.oci.registry;

import org.jspecify.annotations.NullMarked;
