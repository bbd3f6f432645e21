package io.nodewright.images.sbom;

import io.nodewright.images.debian.DebianPackage;
import io.nodewright.oci.layer.LayerPacker;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import org.cyclonedx.model.Hash;

/// One entry of an image's SBOM.
///
/// @param type the CycloneDX component type
/// @param group the publisher; may be empty
/// @param purl the package URL, which vulnerability scanners look up
/// @param sha256 the file's hex digest; empty if the component is not a single file
public record SbomComponent(
    String type, String group, String name, String version, String purl, String sha256) {

  /// A Debian package.
  ///
  /// @param distribution such as `debian-12`
  public static SbomComponent of(DebianPackage one, String distribution) throws IOException {
    String vendor = distribution.substring(0, distribution.indexOf('-'));
    return new SbomComponent(
        "library",
        vendor,
        one.name(),
        one.version(),
        "pkg:deb/%s/%s@%s?arch=%s&distro=%s"
            .formatted(
                vendor, one.name(), encoded(one.version()), one.architecture(), distribution),
        sha256(one.file()));
  }

  /// A Maven artifact.
  ///
  /// @param path its path in a Maven repository: group, artifact, version and file name
  public static SbomComponent ofJar(Path path, Path file) throws IOException {
    int parts = path.getNameCount();
    if (parts < 4) {
      throw new IOException(path + ": not a path in a Maven repository");
    }
    String group = path.subpath(0, parts - 3).toString().replace('/', '.');
    String artifact = path.getName(parts - 3).toString();
    String version = path.getName(parts - 2).toString();
    return new SbomComponent(
        "library",
        group,
        artifact,
        version,
        "pkg:maven/%s/%s@%s?type=jar".formatted(group, artifact, encoded(version)),
        sha256(file));
  }

  public static SbomComponent ofJava(String vendor, String version) {
    return new SbomComponent(
        "platform",
        vendor,
        "java-runtime",
        version,
        "pkg:generic/java-runtime@" + encoded(version),
        "");
  }

  org.cyclonedx.model.Component model() {
    var model = new org.cyclonedx.model.Component();
    model.setType(org.cyclonedx.model.Component.Type.valueOf(type.toUpperCase(Locale.ROOT)));
    model.setBomRef(purl);
    model.setGroup(group);
    model.setName(name);
    model.setVersion(version);
    model.setPurl(purl);
    if (!sha256.isEmpty()) {
      model.addHash(new Hash(Hash.Algorithm.SHA_256, sha256));
    }
    return model;
  }

  private static String sha256(Path file) throws IOException {
    return LayerPacker.digest(file).substring("sha256:".length());
  }

  private static String encoded(String version) {
    return URLEncoder.encode(version, StandardCharsets.UTF_8);
  }
}
