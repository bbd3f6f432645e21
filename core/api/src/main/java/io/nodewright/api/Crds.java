package io.nodewright.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The CustomResourceDefinition manifests bundled in this jar.
public final class Crds {

  private static final List<String> NAMES =
      List.of("deploymentpolicies", "nodewrights", "maintenancepolicies");

  private Crds() {}

  /// The CRDs of the current API group, as YAML.
  public static List<String> yaml() {
    return NAMES.stream().map(plural -> read(plural, Keys.GROUP)).toList();
  }

  /// The CRDs of the deprecated Skyhook API group, as YAML.
  public static List<String> legacyYaml() {
    return List.of(
        read("deploymentpolicies", Keys.LEGACY_GROUP), read("skyhooks", Keys.LEGACY_GROUP));
  }

  private static String read(String plural, String group) {
    String file = "/crds/" + plural + "." + group + ".yaml";
    try (InputStream crd = Crds.class.getResourceAsStream(file)) {
      if (crd == null) {
        throw new IllegalStateException(file + " is not on the class path");
      }
      return new String(crd.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(file + " cannot be read", e);
    }
  }
}
