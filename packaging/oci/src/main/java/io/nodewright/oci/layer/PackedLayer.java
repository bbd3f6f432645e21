package io.nodewright.oci.layer;

import java.nio.file.Path;

/// A gzip-compressed image layer on disk.
///
/// @param title a short description for the image history
/// @param digest of the compressed file, as `sha256:…`
/// @param size of the compressed file, in bytes
/// @param contentDigest of the uncompressed tar; the OCI diff ID
/// @param contentSize of the uncompressed tar, in bytes
public record PackedLayer(
    String title, Path file, String digest, long size, String contentDigest, long contentSize) {}
