package io.nodewright.oci.registry;

import io.nodewright.oci.layer.LayerPacker;

/// A manifest or index as downloaded from a registry.
///
/// @param content the exact bytes, from which the digest is computed
@SuppressWarnings("ArrayRecordComponent") // never compared
record StoredManifest(String mediaType, byte[] content) {
  String digest() {
    return LayerPacker.digest(content);
  }
}
