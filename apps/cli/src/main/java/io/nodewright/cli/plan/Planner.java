package io.nodewright.cli.plan;

import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.OperatorDiscovery;
import io.nodewright.cli.cluster.RevisionClient;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads the cluster, applies the input to a model of it, runs the forecast and summarizes the
/// result.
public final class Planner {
  private static final String ENFORCE = "pod-security.kubernetes.io/enforce";

  private final ApiClient api;
  private final String namespace;
  private final PlanWarnings notices = new PlanWarnings();
  private final StoredResources stored;
  private final ClusterModel cluster;

  private final InputScope scope;
  private final PodReader pods;
  private final EnvReferenceReview references;
  private final WebhookReview webhooks;
  private final Map<String, Set<String>> selected = new HashMap<>();
  private final Map<String, Set<String>> selectedBefore = new HashMap<>();

  private Planner(ApiClient api, OperatorDiscovery operators, PlanInput input) {
    this.api = api;
    this.namespace = operators.namespace();
    this.stored = new StoredResources(api, notices);
    this.pods = new PodReader(api, namespace, notices);
    this.webhooks = new WebhookReview(api, namespace, notices);
    this.references = new EnvReferenceReview(api, namespace, input);
    this.cluster = new ClusterReader(api, stored, notices).read(operators, pods);
    Map<String, NodeWrightView> before = cluster.nodeWrights().all();
    this.scope =
        new InputScope(
            new InputApplier(stored, cluster, new DryRun(api, notices), notices).apply(input));
    notices.tryRead(
        "Approvals and rollbacks",
        () ->
            new RevisionClient(api, namespace)
                .forSnapshot(cluster.nodeWrights().all().values())
                .values()
                .forEach(cluster.revisions()::add));
    before.forEach(
        (name, view) -> selectedBefore.put(name, cluster.nodes().selectedBy(view).keySet()));
    cluster
        .nodeWrights()
        .all()
        .forEach((name, view) -> selected.put(name, cluster.nodes().selectedBy(view).keySet()));
    input
        .kustomizeCommands()
        .forEach(
            command ->
                notices.skip(
                    "Kustomize's patches and other resources", "to include them, run: " + command));
    if (!input.skippedKinds().isEmpty()) {
      notices.skip("Other kinds in the input", String.join(", ", input.skippedKinds()));
    }
  }

  /// Computes the plan, sending only reads and dry runs.
  ///
  /// @throws Failure if the input is rejected, or Nodes or NodeWrights cannot be read
  public static Plan plan(
      ApiClient api, OperatorDiscovery operators, PlanInput input, Instant now) {
    return new Planner(api, operators, input).plan(now, true);
  }

  /// Like [#plan], without the pending work of NodeWrights that the input does not wait for.
  public static Plan planOwnWork(
      ApiClient api, OperatorDiscovery operators, PlanInput input, Instant now) {
    return new Planner(api, operators, input).plan(now, false);
  }

  private Plan plan(Instant now, boolean withUnrelated) {
    InputReview review = new InputReview(cluster, scope, notices);
    review.beforeForecast(now);
    Forecast.Result forecast = new Forecast(cluster, now).run();
    review.afterForecast(forecast);
    return report(forecast, now, withUnrelated);
  }

  private Plan report(Forecast.Result forecast, Instant now, boolean withUnrelated) {
    RelatedBlockers related = new RelatedBlockers(cluster, scope, forecast);
    List<Plan.Rollout> rollouts = new ArrayList<>();
    List<Plan.WaitCause> blockers = new ArrayList<>();
    List<Plan.WaitCause> waits = new ArrayList<>();
    List<Plan.WaitCause> drift = new ArrayList<>();
    boolean changes = !scope.changed().resources().isEmpty();
    String level = restrictivePodSecurity().orElse("");
    for (RolloutLog log : forecast.rollouts()) {
      NodeWrightView view = log.nodeWright();
      List<Plan.WaitCause> all = blockers(log, forecast, related, level);
      List<Plan.WaitCause> own = all.stream().filter(each -> related.includes(view, each)).toList();
      boolean hasWork = log.ranStages() && (withUnrelated || related.awaits(view));
      if (!scope.concerns(view) && !hasWork && own.isEmpty()) {
        continue;
      }
      if (policyUnreadable(view)) {
        notices.skip(
            "The rollout of " + view.name(),
            "its DeploymentPolicy cannot be read; add it to the input");
        continue;
      }
      changes |= scope.concerns(view) && log.ranStages();
      rollouts.add(rollout(log, forecast, all));
      blockers.addAll(own);
      forecast.waits().of(view.name()).stream()
          .filter(wait -> own.stream().noneMatch(each -> each.reason().equals(wait.reason())))
          .forEach(waits::add);
      drift.addAll(log.drift());
    }
    return new Plan(
        summary(changes, rollouts, forecast, withUnrelated),
        scope.resources(),
        rollouts,
        blockers,
        waits,
        drift,
        forecast.windows().of(rollouts.stream().map(Plan.Rollout::nodeWright).toList(), now),
        notices.warnings(),
        notices.unchecked(),
        notices.suggestions());
  }

  /// @param podSecurity the restrictive level that the operator's namespace enforces, or empty
  private List<Plan.WaitCause> blockers(
      RolloutLog log, Forecast.Result forecast, RelatedBlockers related, String podSecurity) {
    NodeWrightView view = log.nodeWright();
    List<Plan.WaitCause> found = new ArrayList<>();
    if (!podSecurity.isEmpty() && log.ranStages()) {
      found.add(podSecurity(view, podSecurity));
    }
    found.addAll(forecast.blockers().of(view.name()));
    PlanWarnings shown = related.awaits(view) ? notices : new PlanWarnings();
    found.addAll(ReplacementReview.of(view.name(), cluster, pods, shown));
    webhooks.check(view.name(), cluster);
    found.addAll(references.missing(view.inEffect(cluster.revisions().all().values()), log, shown));
    return found;
  }

  private boolean policyUnreadable(NodeWrightView view) {
    String policy = view.spec().deploymentPolicy();
    return !policy.isEmpty()
        && stored.forbidden(PlanInputKind.DEPLOYMENT_POLICY)
        && !scope.has(PlanInputKind.DEPLOYMENT_POLICY, policy);
  }

  /// @param blockers includes those that are unrelated to the input: they also rule out an estimate
  private Plan.Rollout rollout(
      RolloutLog log, Forecast.Result forecast, List<Plan.WaitCause> blockers) {
    String name = log.nodeWright().name();
    boolean finishes = !forecast.unfinished().contains(name);
    Set<String> old = selectedBefore.getOrDefault(name, Set.of());
    Set<String> nodes = selected.getOrDefault(name, Set.of());
    return new Plan.Rollout(
        name,
        finishes,
        nodes.size(),
        nodes.stream().filter(node -> !old.contains(node)).toList(),
        old.stream().filter(node -> log.nodeWright().deleting() || !nodes.contains(node)).toList(),
        log.groups(),
        log.batches(),
        cluster.pods().evictions(name),
        log.nodeWright().spec().rollout().scheduling(),
        log.timeLeft().filter(_ -> finishes && blockers.isEmpty()).orElse(null));
  }

  private Optional<String> restrictivePodSecurity() {
    try {
      return api.json("/api/v1/namespaces/" + ApiClient.encoded(namespace))
          .at("/metadata/labels")
          .path(ENFORCE)
          .stringValueOpt()
          .filter(level -> !level.equals("privileged"));
    } catch (ApiFailure e) {
      notices.skip("Pod Security", e.line());
      return Optional.empty();
    }
  }

  private Plan.WaitCause podSecurity(NodeWrightView view, String level) {
    return new Plan.WaitCause(
        view.name(),
        Verdict.Reason.POD_REJECTED.word(),
        "namespace %s enforces Pod Security level %s, but package pods are privileged"
            .formatted(namespace, level),
        "kubectl label namespace %s %s=privileged --overwrite".formatted(namespace, ENFORCE),
        List.of());
  }

  private static Plan.Summary summary(
      boolean changes,
      List<Plan.Rollout> rollouts,
      Forecast.Result forecast,
      boolean withUnrelated) {
    List<Plan.Group> groups = rollouts.stream().flatMap(each -> each.groups().stream()).toList();
    int nodes = (int) groups.stream().flatMap(each -> each.nodes().stream()).distinct().count();
    return new Plan.Summary(
        changes,
        nodes,
        rollouts.stream()
            .filter(each -> !each.scheduling().rolling())
            .mapToInt(each -> each.batches().size())
            .sum(),
        interrupts(groups, Interrupt.Type.REBOOT),
        interrupts(groups, Interrupt.Type.SERVICE)
            + interrupts(groups, Interrupt.Type.RESTART_ALL_SERVICES),
        rollouts.stream().mapToInt(each -> each.evictions().size()).sum(),
        withUnrelated ? forecast.maxNodesDown() : Math.min(nodes, forecast.maxNodesDown()),
        forecast.rollouts().stream().anyMatch(RolloutLog::assumedInterrupt));
  }

  private static int interrupts(List<Plan.Group> groups, Interrupt.Type type) {
    int total = 0;
    for (Plan.Group group : groups) {
      for (Plan.Disruption each : group.interrupts()) {
        total += each.type().equals(type.word()) ? group.nodes().size() : 0;
      }
    }
    return total;
  }
}
