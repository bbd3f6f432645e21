package io.nodewright.api.maintenance;

import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.Window;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Warns where a valid MaintenancePolicy gives less protection than its author may expect. Each
/// warning begins with the path of its field. The CLI detects duplicates by the text before the
/// first semicolon, so that text must not depend on the current time.
public final class PolicyWarnings {
  private static final DateTimeFormatter OPENING =
      DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mm", Locale.ENGLISH);

  private PolicyWarnings() {}

  /// The warnings that can be derived from the spec alone.
  public static List<String> ofSpec(Guardrails spec, Instant now) {
    List<String> found = new ArrayList<>();
    for (int i = 0; i < spec.windows().size(); i++) {
      Window window = spec.windows().get(i);
      if (window.schedule() instanceof CronSchedule cron && cron.bothDayFieldsRestricted()) {
        found.add(
            "spec.windows[%d].schedule: opens on days that match either the day of month or the day of week; next on %s (%s); for the first Saturday, use * and SAT#1"
                .formatted(
                    i,
                    Window.nextOpenings(List.of(window), now).stream()
                        .map(OPENING.withZone(cron.zone())::format)
                        .collect(Collectors.joining(", ")),
                    cron.zone()));
      }
    }
    if (spec.soak().isPositive()
        && spec.maxUnavailable() instanceof Budget.Unset
        && spec.topologyKey().isEmpty()
        && spec.healthTimeout().isZero()) {
      found.add(
          "spec.soak: a soaking node holds no other node without maxUnavailable or topology; set maxUnavailable, for example to 1");
    }
    return found;
  }

  /// The warnings about `whileDisrupted`.
  public static List<String> ofWhileDisrupted(MaintenancePolicyView policy) {
    List<String> found = new ArrayList<>();
    Guardrails spec = policy.spec();
    if (policy
            .whileDisrupted()
            .labels()
            .containsKey("node.kubernetes.io/exclude-from-external-load-balancers")
        && spec.topologyKey().isEmpty()
        && (spec.maxUnavailable() instanceof Budget.Unset
            || spec.maxUnavailable().equals(new Budget.Percent(100)))) {
      found.add(
          "spec.whileDisrupted.labels: every selected node could leave the load balancers at once; set maxUnavailable, for example to 1");
    }
    if (!spec.windows().isEmpty()
        && spec.windows().stream()
            .allMatch(
                each -> each.duration().compareTo(policy.whileDisrupted().drainDelay()) <= 0)) {
      found.add(
          "spec.whileDisrupted.drainDelay: each window may close before its drain starts; shorten the delay");
    }
    return found;
  }

  /// The warnings about the nodes that the policy selects.
  ///
  /// @param nodes all nodes; if empty, as before a cache has synced, there are no warnings
  public static List<String> ofNodes(Guardrails spec, Collection<NodeView> nodes) {
    if (nodes.isEmpty()) {
      return List.of();
    }
    List<NodeView> selected =
        nodes.stream().filter(node -> spec.nodeSelector().matches(node.labels())).toList();
    if (selected.isEmpty()) {
      return List.of(
          "spec.nodeSelector: matches no node, so the policy protects nothing; compare it with kubectl get nodes --show-labels");
    }
    String key = spec.topologyKey();
    if (!key.isEmpty() && selected.stream().noneMatch(node -> node.labels().containsKey(key))) {
      return List.of(
          "spec.topology.key: no selected node has the label \"%s\", so it separates no domains; correct the key or label the nodes"
              .formatted(key));
    }
    return List.of();
  }
}
