package io.nodewright.images;

import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.layer.PackedLayer;
import java.nio.file.Path;
import java.util.List;

/// The outputs of an image build.
///
/// @param archive the image as a tar file
/// @param layers base layer first
/// @param plainDigest the image's digest without the AOT cache layer; reproducible across machines
public record BuiltImage(
    ImageLayout layout, Path archive, Path sbom, List<PackedLayer> layers, String plainDigest) {

  public BuiltImage {
    layers = List.copyOf(layers);
  }
}
