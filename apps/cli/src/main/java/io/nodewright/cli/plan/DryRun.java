package io.nodewright.cli.plan;

import io.nodewright.api.admission.ControlPlaneWarning;
import io.nodewright.api.internal.ReachWarnings;
import io.nodewright.api.legacy.Conversion;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Finds out what the API server would store for a manifest.
record DryRun(ApiClient api, PlanWarnings notices) {
  /// Distinguishes a missing RBAC permission from an admission denial, which can also be a 403.
  private static final Pattern UNAUTHORIZED = Pattern.compile("cannot (create|patch) resource");

  /// The object as it would be stored. Computed locally if the user may not make a dry run.
  ///
  /// @param stored the current object, or a `MissingNode` if it is new
  /// @throws Failure if the manifest is rejected
  ObjectNode apply(PlanInputKind kind, ObjectNode manifest, JsonNode stored) {
    ObjectNode patch = KubectlApplyMergePatch.of(manifest, stored);
    ObjectNode merged = KubectlApplyMergePatch.merge(stored, patch);
    try {
      ApiClient.DryRunResult admitted =
          stored.isMissingNode()
              ? api.dryRunCreate(kind.path(), merged)
              : api.dryRunMerge(kind.path() + "/" + Conversion.name(stored), patch);
      admitted.warnings().stream()
          // Planner redoes these two with the manifests' own policies.
          .filter(warning -> !warning.startsWith(ControlPlaneWarning.PREFIX))
          .filter(warning -> !warning.equals(ReachWarnings.NO_BUDGET))
          .forEach(warning -> notices.relay(Conversion.name(merged) + ": " + warning));
      return (ObjectNode) admitted.object();
    } catch (ApiFailure e) {
      if (e.notFound() && stored.isMissingNode()) {
        throw new Failure(
            "the cluster has no %s CRD; upgrade the operator's chart".formatted(kind.kind()));
      }
      if (!e.forbidden() || !UNAUTHORIZED.matcher(e.line()).find()) {
        throw new Failure(withoutObject(e.line()));
      }
      notices.skip("CRD schema and the cluster's admission policies", e.line());
      StrictJson.check(
          asSent(KubectlApplyMergePatch.merge(JsonYamlPrinter.object(), patch)), kind.type());
      kind.recordSafeguards(merged, stored);
      return asSent(merged);
    }
  }

  /// Reparses the JSON, because a manifest's integers are read into a wider type than `IntOrString`
  /// accepts.
  private static ObjectNode asSent(ObjectNode object) {
    return (ObjectNode) JsonMapper.shared().readTree(object.toString());
  }

  /// Strips the object from a decoding error. The API server quotes all of it, including env
  /// values.
  static String withoutObject(String error) {
    return error
        .replaceFirst("^.*(?=strict decoding error: )", "")
        .replaceFirst("^.*?patch: Invalid value: \".*?[^\\\\]\": ", "");
  }
}
