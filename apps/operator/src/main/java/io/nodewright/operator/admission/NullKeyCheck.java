package io.nodewright.operator.admission;

import io.nodewright.api.internal.NullKeys;
import io.nodewright.api.legacy.Conversion;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/// Rejects a write whose manifest has [NullKeys], before the next webhook sees it.
///
/// `kubectl apply` drops nulls, but keeps them in its last-applied annotation. From other clients,
/// only a null label value arrives, because the CRDs make those nullable.
record NullKeyCheck(AdmissionWebhook next) implements AdmissionWebhook {
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  @Override
  public AdmissionResponse admit(AdmissionRequest request) {
    List<NullKeys.Mistake> mistakes = mistakes(request);
    if (!mistakes.isEmpty()) {
      return AdmissionResponse.refused(
          mistakes.stream().map(NullKeys.Mistake::describe).collect(Collectors.joining("\n")));
    }
    List<String> warnings = new ArrayList<>();
    warnOfTraces(request.oldObject().path("spec"), request.object().path("spec"), "spec", warnings);
    if (request.creates() || applied(request)) {
      warnOfNullLabels(lastApplied(request.object()).path("spec"), "spec", warnings);
    }
    return next.admit(request).withWarnings(warnings);
  }

  private static List<NullKeys.Mistake> mistakes(AdmissionRequest request) {
    JsonNode written = request.object();
    JsonNode stored = request.oldObject();
    Set<NullKeys.Mistake> mistakes = new LinkedHashSet<>(NullKeys.in(written));
    if (request.creates()) {
      // A restored object can have an annotation from before a patch corrected it.
      mistakes.addAll(NullKeys.in(lastApplied(written), written));
    } else if (applied(request)) {
      mistakes.addAll(NullKeys.in(lastApplied(written)));
    }
    // A stored mistake must not keep anyone from pausing or deleting the object.
    if (!mistakes.isEmpty() && written.path("spec").equals(stored.path("spec"))) {
      NullKeys.in(stored).forEach(mistakes::remove);
      NullKeys.in(lastApplied(stored)).forEach(mistakes::remove);
    }
    return List.copyOf(mistakes);
  }

  private static boolean applied(AdmissionRequest request) {
    return !Conversion.annotation(request.object(), LAST_APPLIED)
        .equals(Conversion.annotation(request.oldObject(), LAST_APPLIED));
  }

  private static JsonNode lastApplied(JsonNode object) {
    try {
      return JsonMapper.shared().readTree(Conversion.annotation(object, LAST_APPLIED));
    } catch (JacksonException _) {
      return MissingNode.getInstance(); // kubectl reports that itself
    }
  }

  /// A template whose labels were left out renders this, which is the same as no selector.
  private static void warnOfNullLabels(JsonNode manifest, String path, List<String> warnings) {
    if (manifest.path("matchLabels").isNull() && manifest.path("matchExpressions").isEmpty()) {
      warnings.add(path + ".matchLabels has no value; add the labels, or remove the key");
    }
    manifest.forEachEntry((name, child) -> warnOfNullLabels(child, path + "." + name, warnings));
  }

  /// Kustomize's patches and merge patches, as from Helm 3 or `kubectl edit`, drop a null before
  /// any webhook runs. What they leave may also be intended, so it draws only a warning.
  private static void warnOfTraces(
      JsonNode before, JsonNode after, String path, List<String> warnings) {
    if (after.equals(before)) {
      return;
    }
    if (after.isObject() && (path.endsWith(".matchLabels") || path.equals("spec.rollout"))) {
      List<String> lost = before.propertyNames().stream().filter(key -> !after.has(key)).toList();
      if (after.isEmpty() || !lost.isEmpty()) {
        warnings.add(
            "%s %s; if that is not intended, look for a key without a value, such as {key=value}"
                .formatted(
                    path,
                    lost.isEmpty() ? "is empty" : "no longer has " + String.join(", ", lost)));
      }
    }
    after.forEachEntry(
        (name, child) -> warnOfTraces(before.path(name), child, path + "." + name, warnings));
  }
}
