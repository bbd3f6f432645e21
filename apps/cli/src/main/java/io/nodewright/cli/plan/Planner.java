package io.nodewright.cli.plan;

import io.nodewright.api.admission.ControlPlaneWarning;
import io.nodewright.api.maintenance.PolicyWarnings;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.OperatorDiscovery;
import io.nodewright.cli.cluster.RevisionClient;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads the cluster, applies the input to a model of it, runs the forecast and summarizes the
/// result.
public final class Planner {
  private static final String ENFORCE = "pod-security.kubernetes.io/enforce";

  private final ApiClient api;
  private final String namespace;
  private final PlanWarnings notices = new PlanWarnings();
  private final StoredResources stored;
  private final ClusterModel cluster;
  private final Map<String, NodeWrightView> before;
  private final List<Plan.Resource> resources;
  private final Map<String, Set<String>> selected = new HashMap<>();
  private final Map<String, Set<String>> selectedBefore = new HashMap<>();

  private Planner(ApiClient api, OperatorDiscovery operators, PlanInput input) {
    this.api = api;
    this.namespace = operators.namespace();
    this.stored = new StoredResources(api, notices);
    this.cluster = new ClusterReader(api, stored, notices).read(operators);
    this.before = cluster.nodeWrights().all();
    this.resources =
        new InputApplier(stored, cluster, new DryRun(api, notices), notices).apply(input);
    notices.tryRead(
        "Approvals and rollbacks",
        () ->
            new RevisionClient(api, namespace)
                .forSnapshot(cluster.nodeWrights().all().values())
                .values()
                .forEach(cluster.revisions()::add));
    if (!input.skippedKinds().isEmpty()) {
      notices.skip("Other kinds in the input", String.join(", ", input.skippedKinds()));
    }
  }

  /// Computes the plan, sending only reads and dry runs.
  ///
  /// @throws Failure if the input is rejected, or Nodes or NodeWrights cannot be read
  public static Plan plan(
      ApiClient api, OperatorDiscovery operators, PlanInput input, Instant now) {
    return new Planner(api, operators, input).plan(now);
  }

  private Plan plan(Instant now) {
    reviewSpecs();
    reviewMaintenancePolicies(now);
    cluster.maintenance().reportHealthChecks(notices);
    Forecast.Result forecast = new Forecast(cluster, now).run();
    List<Plan.Rollout> rollouts = new ArrayList<>();
    List<Plan.WaitCause> blockers = new ArrayList<>();
    List<Plan.WaitCause> waits = new ArrayList<>();
    List<Plan.WaitCause> drift = new ArrayList<>();
    boolean changes = resources.stream().anyMatch(each -> each.change() != Plan.Change.UNCHANGED);
    Optional<String> level = restrictivePodSecurity();
    for (RolloutLog log : forecast.rollouts()) {
      NodeWrightView view = log.nodeWright();
      boolean finishes = !forecast.unfinished().contains(view.name());
      if (!concerns(view) && !log.ranStages() && (finishes || !hasMaintenancePolicy())) {
        continue;
      }
      if (policyUnreadable(view)) {
        notices.skip(
            "The rollout of " + view.name(),
            "its DeploymentPolicy cannot be read; add it to the input");
        continue;
      }
      changes |= concerns(view) && log.ranStages();
      rollouts.add(rollout(log, finishes));
      level.filter(_ -> log.ranStages()).ifPresent(each -> blockers.add(podSecurity(view, each)));
      blockers.addAll(forecast.blockers().of(view.name()));
      waits.addAll(forecast.waits().of(view.name()));
      drift.addAll(log.drift());
    }
    for (Plan.WaitCause blocker : blockers) {
      waits.removeIf(
          wait ->
              wait.nodeWright().equals(blocker.nodeWright())
                  && wait.reason().equals(blocker.reason()));
    }
    return new Plan(
        summary(changes, rollouts, forecast),
        resources,
        rollouts,
        blockers,
        waits,
        drift,
        forecast.windows().of(rollouts.stream().map(Plan.Rollout::nodeWright).toList(), now),
        notices.warnings(),
        notices.unchecked());
  }

  private void reviewSpecs() {
    before.forEach(
        (name, view) -> selectedBefore.put(name, cluster.nodes().selectedBy(view).keySet()));
    Collection<NodeWrightView> all = cluster.nodeWrights().all().values();
    ControlPlaneWarning controlPlane =
        new ControlPlaneWarning(
            cluster.settings(),
            cluster.nodes().all().values(),
            cluster.maintenance().all()::values,
            cluster.policies()::find);
    for (NodeWrightView view : all) {
      Set<String> nodes = cluster.nodes().selectedBy(view).keySet();
      selected.put(view.name(), nodes);
      if (concerns(view)) {
        RiskWarnings.of(view, nodes.size())
            .forEach(risk -> notices.warn(view.name() + ": " + risk));
        RiskWarnings.ofRollback(
                view.inEffect(cluster.revisions().all().values()),
                cluster.snapshot().revisionsOf(view))
            .forEach(risk -> notices.warn(view.name() + ": " + risk));
        controlPlane.of(view).ifPresent(risk -> notices.warn(view.name() + ": " + risk));
        for (NodeWrightView other : all) {
          RiskWarnings.barrier(view, other)
              .or(() -> RiskWarnings.barrier(other, view))
              .ifPresent(notices::warn);
        }
      }
    }
  }

  private void reviewMaintenancePolicies(Instant now) {
    for (MaintenancePolicyView policy : cluster.maintenance().all().values()) {
      if (inInput(PlanInputKind.MAINTENANCE_POLICY, policy.name())) {
        Stream.concat(
                PolicyWarnings.ofSpec(policy.spec(), now).stream(),
                PolicyWarnings.ofNodes(policy.spec(), cluster.nodes().all().values()).stream())
            .forEach(warning -> notices.warn(policy.name() + ": " + warning));
      }
    }
  }

  private boolean concerns(NodeWrightView view) {
    return inInput(PlanInputKind.NODEWRIGHT, view.name())
        || inInput(PlanInputKind.DEPLOYMENT_POLICY, view.spec().deploymentPolicy());
  }

  /// Whether the input has a MaintenancePolicy, which can block any NodeWright.
  private boolean hasMaintenancePolicy() {
    return resources.stream()
        .anyMatch(each -> each.kind().equals(PlanInputKind.MAINTENANCE_POLICY.kind()));
  }

  private boolean inInput(PlanInputKind kind, String name) {
    return resources.stream()
        .anyMatch(each -> each.kind().equals(kind.kind()) && each.name().equals(name));
  }

  private boolean policyUnreadable(NodeWrightView view) {
    String policy = view.spec().deploymentPolicy();
    return !policy.isEmpty()
        && stored.forbidden(PlanInputKind.DEPLOYMENT_POLICY)
        && !inInput(PlanInputKind.DEPLOYMENT_POLICY, policy);
  }

  private Plan.Rollout rollout(RolloutLog log, boolean finishes) {
    String name = log.nodeWright().name();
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
        cluster.pods().evictions(name));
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
      boolean changes, List<Plan.Rollout> rollouts, Forecast.Result forecast) {
    List<Plan.Group> groups = rollouts.stream().flatMap(each -> each.groups().stream()).toList();
    return new Plan.Summary(
        changes,
        (int) groups.stream().flatMap(each -> each.nodes().stream()).distinct().count(),
        rollouts.stream().mapToInt(each -> each.batches().size()).sum(),
        interrupts(groups, Interrupt.Type.REBOOT),
        interrupts(groups, Interrupt.Type.SERVICE)
            + interrupts(groups, Interrupt.Type.RESTART_ALL_SERVICES),
        rollouts.stream().mapToInt(each -> each.evictions().size()).sum(),
        forecast.maxNodesDown(),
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
