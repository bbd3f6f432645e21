package io.nodewright.cli.plan;

import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.migrate.ManifestObject;
import io.nodewright.engine.lifecycle.EnvEntry;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Finds `env` entries whose Secret or ConfigMap key does not exist. The kubelet cannot start such
/// a package, and by then its node may have been drained.
///
/// @param namespace the operator's, in which package pods run
record EnvReferenceReview(ApiClient api, String namespace, PlanInput input) {

  private record Reference(String variable, String kind, String name, String key) {}

  /// The blockers of the packages that have stages to run.
  List<Plan.WaitCause> missing(NodeWrightView view, RolloutLog log, PlanWarnings notices) {
    List<Plan.WaitCause> blockers = new ArrayList<>();
    for (PackageSpec spec : view.spec().packages().values()) {
      if (log.ran(spec.ref())) {
        for (Reference each : spec.env().stream().flatMap(EnvReferenceReview::required).toList()) {
          problem(each, notices).ifPresent(cause -> blockers.add(blocker(view, spec, each, cause)));
        }
      }
    }
    return blockers;
  }

  private static Stream<Reference> required(EnvEntry entry) {
    JsonNode from = JsonMapper.shared().readTree(entry.definition()).path("valueFrom");
    boolean secret = from.has("secretKeyRef");
    JsonNode selector = from.path(secret ? "secretKeyRef" : "configMapKeyRef");
    String name = selector.path("name").stringValue("");
    return name.isEmpty() || selector.path("optional").booleanValue(false)
        ? Stream.empty()
        : Stream.of(
            new Reference(
                entry.name(),
                secret ? "Secret" : "ConfigMap",
                name,
                selector.path("key").stringValue("")));
  }

  private Optional<String> problem(Reference reference, PlanWarnings notices) {
    String object = "%s %s/%s".formatted(reference.kind(), namespace, reference.name());
    Optional<JsonNode> given = inInput(reference);
    if (given.filter(each -> hasKey(each, reference)).isPresent()) {
      return Optional.empty();
    }
    String path =
        "/api/v1/namespaces/%s/%ss/%s"
            .formatted(
                ApiClient.encoded(namespace),
                reference.kind().toLowerCase(Locale.ROOT),
                ApiClient.encoded(reference.name()));
    String problem = "has no key " + reference.key();
    try {
      if (hasKey(api.json(path), reference)) {
        return Optional.empty();
      }
    } catch (ApiFailure e) {
      if (!e.notFound()) {
        notices.skip(object, e.line());
        return Optional.empty();
      }
      problem = given.isPresent() ? problem : "does not exist";
    }
    if (inputMayGenerate(reference.kind())) {
      notices.skip(
          object, "it " + problem + " yet; the input's other objects are assumed to provide it");
      return Optional.empty();
    }
    return Optional.of(object + " " + problem);
  }

  private static boolean hasKey(JsonNode object, Reference reference) {
    return object.path("data").has(reference.key())
        || object.path("stringData").has(reference.key());
  }

  /// A manifest without a namespace is assumed to be applied to the operator's.
  private Optional<JsonNode> inInput(Reference reference) {
    return input.skipped().stream()
        .filter(
            each -> each.kind().equals(reference.kind()) && each.name().equals(reference.name()))
        .<JsonNode>map(ManifestObject::json)
        .filter(each -> each.at("/metadata/namespace").stringValue(namespace).equals(namespace))
        .findFirst();
  }

  /// Whether the input has a generator of this kind, such as an ExternalSecret or a kustomization.
  private boolean inputMayGenerate(String kind) {
    return !input.kustomizeCommands().isEmpty()
        || input.skippedKinds().stream()
            .anyMatch(each -> each.endsWith(kind) && !each.equals(kind));
  }

  private static Plan.WaitCause blocker(
      NodeWrightView view, PackageSpec spec, Reference reference, String cause) {
    Verdict.Reason reason =
        view.spec().rollout().preflight()
            ? Verdict.Reason.PREFLIGHT_FAILED
            : Verdict.Reason.RETRYING;
    return new Plan.WaitCause(
        view.name(),
        reason.word(),
        "package %s cannot start: %s".formatted(spec.name(), cause),
        "provide the key %s in that %s, or correct the package's env variable %s"
            .formatted(reference.key(), reference.kind(), reference.variable()),
        List.of());
  }
}
