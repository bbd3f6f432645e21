package io.nodewright.api.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Taint;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.engine.internal.shared.NodeSignals;
import io.nodewright.engine.snapshot.NodeTimes;
import java.time.Instant;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads when a Node was created, and when its problems began.
final class NodeTimestamps {
  private NodeTimestamps() {}

  static NodeTimes of(Node node) {
    SortedMap<String, Instant> tainted = new TreeMap<>();
    taints(node)
        .filter(
            taint -> taint.getTimeAdded() != null && NodeSignals.isConditionTaint(taint.getKey()))
        .forEach(taint -> tainted.put(taint.getKey(), time(taint.getTimeAdded())));
    return new NodeTimes(
        time(node.getMetadata().getCreationTimestamp()), notReadySince(node), tainted);
  }

  private static Stream<Taint> taints(Node node) {
    return node.getSpec() == null
        ? Stream.empty()
        : NullDefaults.list(node.getSpec().getTaints()).stream();
  }

  /// By the control plane's clock, which dates `Unknown`. The kubelet dates `False` by its own.
  private static Instant notReadySince(Node node) {
    NodeStatus status = node.getStatus();
    return status == null
        ? Instant.EPOCH
        : NullDefaults.list(status.getConditions()).stream()
            .filter(each -> "Ready".equals(each.getType()) && !"True".equals(each.getStatus()))
            .findFirst()
            .map(
                each ->
                    "False".equals(each.getStatus())
                        ? taintedNotReadyAt(node)
                        : time(each.getLastTransitionTime()))
            .orElse(Instant.EPOCH);
  }

  /// The taint that a Node gets when it registers has no time of its own.
  private static Instant taintedNotReadyAt(Node node) {
    return taints(node)
        .filter(taint -> "node.kubernetes.io/not-ready".equals(taint.getKey()))
        .map(
            taint ->
                time(
                    taint.getTimeAdded() == null
                        ? node.getMetadata().getCreationTimestamp()
                        : taint.getTimeAdded()))
        .min(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  private static Instant time(@Nullable String text) {
    return text == null ? Instant.EPOCH : Times.parse(text).orElse(Instant.EPOCH);
  }
}
