package io.nodewright.cli.plan;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.SafeguardFields;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.migrate.ManifestObject;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// The resource kinds that `plan` accepts. Policies come first, because NodeWrights refer to them.
enum PlanInputKind {
  DEPLOYMENT_POLICY(DeploymentPolicy.class, "deploymentpolicies"),
  MAINTENANCE_POLICY(MaintenancePolicy.class, "maintenancepolicies"),
  NODEWRIGHT(NodeWright.class, "nodewrights");

  private final Class<?> type;
  private final String plural;

  PlanInputKind(Class<?> type, String plural) {
    this.type = type;
    this.plural = plural;
  }

  /// The kind of an object, or the kind that a legacy object migrates to.
  static PlanInputKind of(ManifestObject object) {
    String target =
        switch (object.apiVersion()) {
          case Keys.GROUP_VERSION -> object.kind();
          case LegacyKind.API_VERSION ->
              LegacyKind.named(object.kind()).map(LegacyKind::targetKind).orElse("");
          default -> "";
        };
    for (PlanInputKind each : values()) {
      if (each.kind().equals(target)) {
        return each;
      }
    }
    throw new Failure(
        "%s: unknown kind \"%s\" in %s; expected %s"
            .formatted(object.source(), object.kind(), object.apiVersion(), expected()));
  }

  static String expected() {
    return Stream.of(values()).map(PlanInputKind::kind).collect(Collectors.joining(" or "))
        + " in "
        + Keys.GROUP_VERSION;
  }

  String kind() {
    return type.getSimpleName();
  }

  Class<?> type() {
    return type;
  }

  String path() {
    return "/apis/" + Keys.GROUP_VERSION + "/" + plural;
  }

  /// Updates the `safeguards` annotation of `written`, as the mutating webhook would.
  void recordSafeguards(ObjectNode written, JsonNode stored) {
    if (this != DEPLOYMENT_POLICY && written.at("/metadata/annotations").has(Keys.SAFEGUARDS)) {
      SafeguardFields fields =
          this == NODEWRIGHT ? SafeguardFields.NODEWRIGHT : SafeguardFields.MAINTENANCE_POLICY;
      written
          .withObjectProperty("metadata")
          .set("annotations", fields.annotations(written, stored));
    }
  }
}
