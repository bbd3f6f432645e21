package io.nodewright.api.legacy;

import io.nodewright.api.Keys;
import java.util.Optional;
import java.util.stream.Stream;

/// A kind of the Skyhook API group, and the current kind (its target) that replaces it.
public enum LegacyKind {
  POLICY("DeploymentPolicy", "deploymentpolicies", "DeploymentPolicy", "deploymentpolicies"),
  SKYHOOK("Skyhook", "skyhooks", "NodeWright", "nodewrights");

  /// The `apiVersion` of both kinds.
  public static final String API_VERSION = Keys.LEGACY_GROUP + "/" + Keys.API_VERSION;

  private final String kind;
  private final String plural;
  private final String targetKind;
  private final String targetPlural;

  LegacyKind(String kind, String plural, String targetKind, String targetPlural) {
    this.kind = kind;
    this.plural = plural;
    this.targetKind = targetKind;
    this.targetPlural = targetPlural;
  }

  /// Looks up the value of a manifest's `kind` field.
  public static Optional<LegacyKind> named(String kind) {
    return Stream.of(values()).filter(each -> each.kind.equals(kind)).findFirst();
  }

  public String kind() {
    return kind;
  }

  public String plural() {
    return plural;
  }

  public String targetKind() {
    return targetKind;
  }

  public String targetPlural() {
    return targetPlural;
  }

  /// API path of the collection of legacy objects.
  public String path() {
    return "/apis/" + API_VERSION + "/" + plural;
  }

  /// API path of the collection of targets.
  public String targetPath() {
    return "/apis/" + Keys.GROUP_VERSION + "/" + targetPlural;
  }
}
