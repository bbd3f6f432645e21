package io.nodewright.cli.rollout;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Finds the GitOps tool that would revert an edit of a NodeWright.
public final class GitOpsOwner {
  private static final Map<String, String> BY_FIELD_MANAGER =
      Map.of(
          "kustomize-controller",
          "Flux",
          "helm-controller",
          "Flux",
          "argocd-controller",
          "Argo CD",
          "argocd-application-controller",
          "Argo CD");

  private GitOpsOwner() {}

  /// The tool that applies the object. Its tracking keys outlast an edit that took over its fields.
  public static Optional<String> ofSpec(JsonNode object) {
    JsonNode labels = object.at("/metadata/labels");
    if (labels.has("kustomize.toolkit.fluxcd.io/name")
        || labels.has("helm.toolkit.fluxcd.io/name")) {
      return Optional.of("Flux");
    }
    return object.at("/metadata/annotations").has("argocd.argoproj.io/tracking-id")
        ? Optional.of("Argo CD")
        : owning(object, fields -> fields.has("f:spec"));
  }

  /// The tool whose manifest sets this annotation.
  public static Optional<String> ofAnnotation(JsonNode object, String key) {
    return owning(object, fields -> fields.at("/f:metadata/f:annotations").has("f:" + key));
  }

  /// Whether Flux's next sync removes the annotation, because kubectl or an older plugin set it.
  public static boolean removesAnnotation(JsonNode object, String key) {
    return object.at("/metadata/labels").has("kustomize.toolkit.fluxcd.io/name")
        && object
            .at("/metadata/managedFields")
            .valueStream()
            .anyMatch(
                entry ->
                    entry.path("manager").stringValue("").startsWith("kubectl")
                        && entry.at("/fieldsV1/f:metadata/f:annotations").has("f:" + key));
  }

  private static Optional<String> owning(JsonNode object, Predicate<JsonNode> fields) {
    return object
        .at("/metadata/managedFields")
        .valueStream()
        .filter(entry -> fields.test(entry.path("fieldsV1")))
        .flatMap(
            entry -> Stream.ofNullable(BY_FIELD_MANAGER.get(entry.path("manager").stringValue(""))))
        .findFirst();
  }
}
