package io.nodewright.oci.image;

/// The OCI and Docker media types that this project uses.
public final class MediaTypes {
  /// An image index, which lists one manifest per platform.
  public static final String INDEX = "application/vnd.oci.image.index.v1+json";

  /// An image manifest, which references a configuration and layers.
  public static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";

  public static final String DOCKER_LIST =
      "application/vnd.docker.distribution.manifest.list.v2+json";

  /// Docker's equivalent of [#MANIFEST].
  public static final String DOCKER_MANIFEST =
      "application/vnd.docker.distribution.manifest.v2+json";

  public static final String CONFIG = "application/vnd.oci.image.config.v1+json";

  public static final String LAYER = "application/vnd.oci.image.layer.v1.tar+gzip";

  /// The placeholder configuration `{}` of an artifact manifest.
  public static final String EMPTY = "application/vnd.oci.empty.v1+json";

  public static final String SBOM = "application/vnd.cyclonedx+json";

  private MediaTypes() {}
}
