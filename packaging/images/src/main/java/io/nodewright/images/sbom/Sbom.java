package io.nodewright.images.sbom;

import io.nodewright.oci.layer.FixedTime;
import java.nio.charset.StandardCharsets;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import org.cyclonedx.Version;
import org.cyclonedx.exception.GeneratorException;
import org.cyclonedx.generators.BomGeneratorFactory;
import org.cyclonedx.model.Bom;
import org.cyclonedx.model.Metadata;

/// The software bill of materials (SBOM) of one image.
public record Sbom(String image, List<SbomComponent> components) {

  public Sbom {
    components = List.copyOf(components);
  }

  /// Renders CycloneDX 1.6 JSON. The output is deterministic, including the serial number.
  public String text() {
    int colon = image.lastIndexOf(':');
    var container = new org.cyclonedx.model.Component();
    container.setType(org.cyclonedx.model.Component.Type.CONTAINER);
    container.setBomRef(image);
    container.setName(image.substring(0, colon));
    container.setVersion(image.substring(colon + 1));
    Metadata metadata = new Metadata();
    metadata.setTimestamp(Date.from(FixedTime.AT));
    metadata.setComponent(container);
    Bom bom = new Bom();
    bom.setSerialNumber("urn:uuid:" + serial(image + components));
    bom.setMetadata(metadata);
    components.forEach(each -> bom.addComponent(each.model()));
    try {
      return BomGeneratorFactory.createJson(Version.VERSION_16, bom).toJsonString(true) + "\n";
    } catch (GeneratorException e) {
      throw new IllegalStateException(e);
    }
  }

  private static UUID serial(String content) {
    return UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8));
  }
}
