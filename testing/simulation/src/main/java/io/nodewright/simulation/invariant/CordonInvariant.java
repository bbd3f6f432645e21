package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Durations;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Invariant `V-cordon`: the operator evicts a Pod only after seeing the node's cordon, and with
/// the right grace period. It never evicts protected, DaemonSet or mirror Pods. It never leaves its
/// own cordon without an ownership annotation, or adds that annotation to someone else's cordon.
final class CordonInvariant implements Invariant {

  private final Map<String, Instant> cordonedSince = new HashMap<>();
  private final Map<String, Change<?>> lastUncordon = new HashMap<>();

  @Override
  public String id() {
    return "V-cordon";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.kind() == Kind.NODE) {
      node(context, change, findings);
    } else if (change.kind() == Kind.POD
        && CheckContext.byOperator(change)
        && change.before() instanceof Pod before
        && WorkloadPods.isWorkload(before)
        && before.getMetadata().getDeletionTimestamp() == null) {
      pod(context, change, before, (Pod) change.after(), findings);
    }
  }

  private void node(CheckContext context, Change<?> change, Findings findings) {
    boolean was = cordoned(change.before());
    boolean is = cordoned(change.after());
    if (is && !was) {
      cordonedSince.put(change.name(), change.at());
    } else if (was && !is) {
      cordonedSince.remove(change.name());
      lastUncordon.put(change.name(), change);
    }
    if (!CheckContext.byOperator(change) || change.before() == null || change.after() == null) {
      return;
    }
    Map<String, String> old = annotations(change.before());
    boolean takes =
        annotations(change.after()).keySet().stream()
            .anyMatch(key -> key.startsWith(Keys.cordon("")) && !old.containsKey(key));
    Map<String, String> now = annotations(change.after());
    boolean orphans =
        is
            && !now.keySet().containsAll(old.keySet())
            && UncordonInvariant.held(old)
            && !UncordonInvariant.held(now);
    if (orphans) {
      findings.violated(
          id(),
          context.at(),
          "%s leaves %s cordoned without an owner".formatted(change.who(), change.name()));
    }
    if (takes) {
      findings.checked(id());
      if (was && !UncordonInvariant.held(old)) {
        findings.violated(
            id(),
            context.at(),
            "%s claims the foreign cordon of %s".formatted(change.who(), change.name()));
      }
    }
  }

  private void pod(
      CheckContext context, Change<?> change, Pod before, @Nullable Pod after, Findings findings) {
    String node = before.getSpec().getNodeName();
    NodeWrightView nodeWright =
        ClientNames.nodeWright(change.who()).map(context.state().nodeWrights()::get).orElse(null);
    if (nodeWright == null || !context.knewLatest("NodeWright", nodeWright.name())) {
      return;
    }
    findings.checked(id());
    String description = "%s removes %s from %s".formatted(change.who(), change.name(), node);
    Instant since = cordonedSince.get(node);
    // While two leaders overlap, one may call off the drain of the other.
    Change<?> lifted = lastUncordon.get(node);
    if ((since == null || since.isAfter(context.decidedAt()))
        && context.knewLatest("Node", node)
        && (lifted == null || sameProcess(lifted, change) || !context.mayBeUnknown(lifted.at()))) {
      findings.violated(id(), context.at(), description + ", whose cordon was not observed");
    }
    if (WorkloadPods.skippedByDrain(before) || isProtected(context, before, nodeWright)) {
      findings.violated(id(), context.at(), description + ", though it must not be evicted");
    }
    Duration grace = nodeWright.spec().drain().gracePeriod();
    long wanted =
        grace.isNegative()
            ? before.getSpec().getTerminationGracePeriodSeconds()
            : Durations.wholeSeconds(grace);
    Long given =
        after == null ? Long.valueOf(0) : after.getMetadata().getDeletionGracePeriodSeconds();
    if (WorkloadPods.alive(before) && (given == null || given != wanted)) {
      findings.violated(
          id(),
          context.at(),
          description + " with a grace of %s s, not %d s".formatted(given, wanted));
    }
  }

  private static boolean sameProcess(Change<?> one, Change<?> other) {
    return one.who().split("/", 2)[0].equals(other.who().split("/", 2)[0]);
  }

  /// A reboot request obeys the `podNonInterruptLabels` of every NodeWright that selects the node.
  private static boolean isProtected(CheckContext context, Pod pod, NodeWrightView evicting) {
    Node node = context.state().nodes().get(pod.getSpec().getNodeName());
    if (!evicting.rebootRequest() || node == null) {
      return WorkloadPods.isProtected(pod, evicting);
    }
    return context.state().nodeWrights().values().stream()
        .anyMatch(
            each ->
                WorkloadPods.isProtected(pod, each)
                    && context.state().selects(each, node)
                    && context.knewLatest("NodeWright", each.name())
                    && context.knewLatest("Node", node.getMetadata().getName()));
  }

  private static boolean cordoned(@Nullable HasMetadata node) {
    return node instanceof Node each
        && each.getSpec() != null
        && Boolean.TRUE.equals(each.getSpec().getUnschedulable());
  }

  private static Map<String, String> annotations(@Nullable HasMetadata node) {
    return Optional.ofNullable(node)
        .map(each -> NullDefaults.map(each.getMetadata().getAnnotations()))
        .orElse(Map.of());
  }
}
