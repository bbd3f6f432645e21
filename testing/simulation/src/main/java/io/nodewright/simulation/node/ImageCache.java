package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Container;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;

/// The container images on one host. Each is known by its tag and by its digest.
public final class ImageCache {

  private final Set<String> references = new HashSet<>();

  /// Whether the kubelet must reach the registry to start the container.
  public boolean needsRegistry(Container container) {
    return !references.contains(container.getImage())
        || !"IfNotPresent".equals(container.getImagePullPolicy());
  }

  void pulled(String image) {
    references.add(image);
    references.add(imageId(image));
  }

  /// The `imageID` of a container's status. A tag always has the same digest.
  static String imageId(String image) {
    return image.contains("@")
        ? image
        : image.replaceFirst(":[^/]*$", "")
            + "@sha256:"
            + HexFormat.of().toHexDigits(image.hashCode()).repeat(8);
  }
}
