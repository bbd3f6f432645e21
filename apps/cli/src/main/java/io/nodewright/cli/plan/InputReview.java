package io.nodewright.cli.plan;

import io.nodewright.api.admission.ControlPlaneWarning;
import io.nodewright.api.admission.GroupWarning;
import io.nodewright.api.maintenance.PolicyWarnings;
import io.nodewright.engine.drain.DrainTexts;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.WhileDisrupted;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Adds warnings about the objects passed to `plan`, and lists the assumptions that the forecast
/// made about them.
final class InputReview {
  private final ClusterModel cluster;
  private final InputScope input;
  private final PlanWarnings notices;

  /// The policies as they were before the forecast, which overwrites their status.
  private final Collection<MaintenancePolicyView> policies;

  InputReview(ClusterModel cluster, InputScope input, PlanWarnings notices) {
    this.cluster = cluster;
    this.input = input;
    this.notices = notices;
    this.policies = cluster.maintenance().all().values();
  }

  void beforeForecast(Instant now) {
    reviewSpecs();
    reviewMaintenancePolicies(now);
  }

  void afterForecast(Forecast.Result forecast) {
    Set<String> affected = new HashSet<>();
    for (RolloutLog log : forecast.rollouts()) {
      NodeWrightView view = log.nodeWright();
      if (input.concerns(view)) {
        log.interruptedNodes().forEach(affected::add);
        List<Plan.WaitCause> blockers = forecast.blockers().of(view.name());
        blockers.forEach(each -> affected.addAll(each.nodes()));
        if (view.spec().rollout().preflight() && log.ranStages()) {
          notices.skip(
              "Preflights of " + view.name(), "assumed to pass, because only a host can run them");
        }
        new SchedulingSuggestions(log, blockers, cluster.nodes())
            .all()
            .forEach(each -> notices.suggest(view.name() + ": " + each));
      }
    }
    reviewPoliciesOf(affected, forecast);
  }

  private void reviewPoliciesOf(Set<String> affected, Forecast.Result forecast) {
    Set<String> selected = new HashSet<>(affected);
    forecast.rollouts().stream()
        .map(RolloutLog::nodeWright)
        .filter(input::concerns)
        .forEach(view -> selected.addAll(cluster.nodes().selectedBy(view).keySet()));
    Set<String> relevant = new HashSet<>();
    for (MaintenancePolicyView policy : policies) {
      boolean inInput = input.has(PlanInputKind.MAINTENANCE_POLICY, policy.name());
      List<String> nodes =
          cluster.nodes().all().values().stream()
              .filter(node -> node.linux() && policy.spec().nodeSelector().matches(node.labels()))
              .map(NodeView::name)
              .filter(
                  name ->
                      inInput
                          || affected.contains(name)
                          || policy.status().slots().containsKey(name))
              .toList();
      if (nodes.stream().anyMatch(name -> inInput || selected.contains(name))) {
        new HealthCheckReview(cluster.nodes(), notices).review(policy, nodes);
        relevant.add(policy.name());
      }
      if (nodes.stream().anyMatch(affected::contains)) {
        reviewWhileDisrupted(policy);
      }
    }
    forecast.neverOpen().stream()
        .filter(names -> !Collections.disjoint(names, relevant))
        .forEach(
            names ->
                notices.warn(
                    String.join(", ", names)
                        + ": no time was found at which all of these MaintenancePolicies are open; a node that they share needs that, so make their windows overlap"));
  }

  private void reviewWhileDisrupted(MaintenancePolicyView policy) {
    WhileDisrupted wanted = policy.whileDisrupted();
    List<String> effects = new ArrayList<>();
    wanted.labels().forEach((key, value) -> effects.add("gets the label " + key + "=" + value));
    if (wanted.drainDelay().isPositive()) {
      effects.add("waits %s before its drain".formatted(DrainTexts.shown(wanted.drainDelay())));
    }
    if (!effects.isEmpty()) {
      notices.skip(
          "How other controllers react to MaintenancePolicy " + policy.name(),
          "each cordoned node " + String.join(", and ", effects));
    }
  }

  private void reviewSpecs() {
    Collection<NodeWrightView> all = cluster.nodeWrights().all().values();
    ControlPlaneWarning controlPlane =
        new ControlPlaneWarning(
            cluster.settings(),
            cluster.nodes().all().values(),
            cluster.maintenance().all()::values,
            cluster.policies()::find);
    for (NodeWrightView view : all) {
      Set<String> nodes = cluster.nodes().selectedBy(view).keySet();

      if (input.concerns(view)) {
        RiskWarnings.of(view, nodes.size())
            .forEach(risk -> notices.warn(view.name() + ": " + risk));
        RiskWarnings.ofRollback(
                view.inEffect(cluster.revisions().all().values()),
                cluster.snapshot().revisionsOf(view))
            .forEach(risk -> notices.warn(view.name() + ": " + risk));
        GroupWarning.of(view, cluster.nodes().all().values())
            .ifPresent(risk -> notices.warn(view.name() + ": " + risk));
        controlPlane.of(view).ifPresent(risk -> notices.warn(view.name() + ": " + risk));
        for (NodeWrightView other : all) {
          new HostPackageReview(cluster).conflicts(view, other).forEach(notices::warn);
          RiskWarnings.barrier(view, other)
              .or(() -> RiskWarnings.barrier(other, view))
              .ifPresent(notices::warn);
        }
      }
    }
  }

  private void reviewMaintenancePolicies(Instant now) {
    for (MaintenancePolicyView policy : cluster.maintenance().all().values()) {
      if (input.has(PlanInputKind.MAINTENANCE_POLICY, policy.name())) {
        Stream.of(
                PolicyWarnings.ofSpec(policy.spec(), now),
                PolicyWarnings.ofWhileDisrupted(policy),
                PolicyWarnings.ofNodes(policy.spec(), cluster.nodes().all().values()))
            .flatMap(List::stream)
            .forEach(warning -> notices.warn(policy.name() + ": " + warning));
      }
    }
  }
}
