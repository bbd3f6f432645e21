package io.nodewright.operator.silences;

import static com.google.re2j.Pattern.quote;

import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import io.nodewright.engine.maintenance.SilenceRule;
import io.nodewright.engine.maintenance.SilenceRule.LabelMatcher;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The desired Alertmanager silence for one MaintenancePolicy, node and alert label.
///
/// @param owner the silence's `createdBy`. It contains the policy's UID, which distinguishes
///   clusters that share an Alertmanager.
/// @param deadline the latest time at which the silence may end; if it has passed, the silence is
///   expired
/// @param mayCreate whether maintenance on the node is still in progress. Afterwards an existing
///   silence is renewed but none is created, so that a later fault is not hidden.
record NodeSilence(
    String owner,
    String comment,
    String node,
    String label,
    SilenceRule rule,
    Instant deadline,
    boolean mayCreate) {
  /// How long a node that is unhealthy after maintenance stays silenced if the policy has no
  /// `healthTimeout`. A rollout's `onFailure` setting uses the same default.
  private static final Duration RECOVERY = Duration.ofMinutes(10);

  /// The desired silences for the nodes that a policy has under maintenance. A node that is healthy
  /// again gets none: its silences expire by themselves, which gives its alerts time to resolve.
  static List<NodeSilence> of(MaintenancePolicyView policy, Map<String, NodeView> nodes) {
    SilenceRule rule = policy.spec().silence();
    List<NodeSilence> all = new ArrayList<>();
    policy
        .status()
        .slots()
        .forEach(
            (node, slot) -> {
              Optional<Instant> deadline =
                  rule.enabled() ? deadline(policy.spec(), slot) : Optional.empty();
              if (deadline.isPresent()) {
                Instant end = failed(nodes.get(node), slot) ? Instant.EPOCH : deadline.get();
                String comment =
                    "Node %s is down for NodeWright %s (MaintenancePolicy %s)"
                        .formatted(node, slot.nodeWright(), policy.name());
                boolean working = slot.phase() == MaintenanceSlot.Phase.WORKING;
                for (String label : rule.alertLabels()) {
                  all.add(
                      new NodeSilence(
                          "nodewright/" + policy.uid(), comment, node, label, rule, end, working));
                }
              }
            });
    return all;
  }

  private static Optional<Instant> deadline(Guardrails spec, MaintenanceSlot slot) {
    return switch (slot.phase()) {
      // Do not silence a node that is still draining: it may run workloads for days.
      case CLAIMED, REVOKED, SOAKING -> Optional.empty();
      case WORKING, MISSING -> Optional.of(slot.since().plus(spec.silence().maxDuration()));
      case UNHEALTHY ->
          Optional.of(
              slot.since().plus(spec.healthTimeout().isZero() ? RECOVERY : spec.healthTimeout()));
    };
  }

  private static boolean failed(@Nullable NodeView node, MaintenanceSlot slot) {
    return node != null
        && node.record(slot.nodeWright()).statusText().equals(Status.ERRORING.word());
  }

  /// The matcher for the node, then the policy's. Alertmanager anchors expressions at both ends.
  List<LabelMatcher> matchers(List<String> addresses) {
    // An IPv6 address takes a port only in brackets. Otherwise fd00::1 would match fd00::1:2.
    String expression =
        Stream.concat(Stream.of(node), addresses.stream().sorted())
            .map(
                host ->
                    host.contains(":")
                        ? quote(host) + "|" + withPort("[" + host + "]")
                        : withPort(host))
            .collect(Collectors.joining("|"));
    return Stream.concat(
            Stream.of(new LabelMatcher(label, expression, true, true)), rule.matchers().stream())
        .toList();
  }

  private static String withPort(String host) {
    return quote(host) + "(:[0-9]+)?";
  }
}
