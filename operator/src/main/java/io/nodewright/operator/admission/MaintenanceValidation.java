package io.nodewright.operator.admission;

import io.nodewright.api.Keys;
import io.nodewright.api.admission.Review;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.maintenance.PolicyWarnings;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.value.Times;
import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.operator.checks.NodeExpressions;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/// Validates MaintenancePolicies. Unchanged parts are not checked, so that an invalid stored policy
/// can still be annotated or deleted.
///
/// @param clusterWarnings the warnings about a valid spec that depend on the nodes
record MaintenanceValidation(Function<Guardrails, List<String>> clusterWarnings, Clock clock)
    implements Answerer {

  @Override
  public AdmissionAnswer answer(AdmissionRequest request) {
    List<String> problems = new ArrayList<>();
    Guardrails changed = null;
    if (!request.object().path("spec").equals(request.oldObject().path("spec"))) {
      try {
        MaintenancePolicyView view =
            MaintenancePolicies.view(Decoding.read(request.object(), MaintenancePolicy.class));
        problems.addAll(specProblems(view, request.oldObject()));
        changed = view.spec();
      } catch (Decoding.Undecodable e) {
        problems.add(String.valueOf(e.getMessage()));
      }
    }
    String until = overrideUntil(request.object());
    if (!until.isEmpty()
        && !until.equals(overrideUntil(request.oldObject()))
        && Times.parse(until).isEmpty()) {
      problems.add(
          "metadata.annotations[%s]: \"%s\" is not an RFC 3339 time; for example, \"2030-01-31T18:00:00Z\""
              .formatted(Keys.OVERRIDE_UNTIL, until));
    }
    if (!problems.isEmpty()) {
      return AdmissionAnswer.refused(String.join("\n", problems));
    }
    AdmissionAnswer accepted = AdmissionAnswer.of(Review.ACCEPTED);
    return changed == null
        ? accepted
        : accepted
            .warning(PolicyWarnings.ofSpec(changed, clock.instant()))
            .warning(clusterWarnings.apply(changed));
  }

  private static String overrideUntil(JsonNode policy) {
    return policy.at("/metadata/annotations").path(Keys.OVERRIDE_UNTIL).stringValue("");
  }

  private static List<String> specProblems(MaintenancePolicyView view, JsonNode old) {
    // A stored expression may predate the type checks.
    List<String> stored =
        old.at("/spec/healthChecks")
            .valueStream()
            .map(each -> each.path("node").stringValue(""))
            .toList();
    List<String> problems = new ArrayList<>(view.problems());
    view.spec()
        .nodeChecks()
        .forEach(
            (name, expression) ->
                NodeExpressions.validate(expression)
                    .filter(_ -> !stored.contains(expression))
                    .ifPresent(
                        problem ->
                            problems.add(
                                "spec.healthChecks[name=%s].node: %s; for example, \"node.status.allocatable['nvidia.com/gpu'] == '8'\""
                                    .formatted(name, problem))));
    return problems;
  }
}
