package io.nodewright.engine.internal.plan.drain;

import io.nodewright.engine.action.EventType;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.snapshot.DrainRecord;
import io.nodewright.engine.snapshot.NodeTeardown;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Texts;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// Holds a reboot until the volumes of evicted pods have detached. A volume that is still attached
/// to a node that is down keeps the replacement pod from starting for minutes.
public final class VolumeWait {
  /// How long to wait even if no volume seems left to detach. The Node's status may be stale at
  /// first, because the kubelet reports the volumes in use only every ten seconds.
  private static final Duration STATUS_DELAY = Duration.ofSeconds(15);

  private VolumeWait() {}

  /// Why the reboot waits; empty if it may start.
  public static Optional<Verdict> of(NodeContext node, NodePlanBuilder work) {
    Duration timeout = node.context().view().spec().drain().volumeDetachTimeout();
    if (!timeout.isPositive() || volumes(node).isEmpty()) {
      return Optional.empty();
    }
    Instant now = node.context().now();
    DrainRecord drain = work.rollout().drain();
    Instant since =
        drain.volumesSince().equals(Instant.EPOCH)
            ? now.truncatedTo(ChronoUnit.SECONDS)
            : drain.volumesSince();
    work.put(work.rollout().withDrain(drain.withVolumesSince(since)));
    Instant deadline =
        since.plus(
            outstanding(node) || timeout.compareTo(STATUS_DELAY) < 0 ? timeout : STATUS_DELAY);
    if (!now.isBefore(deadline)) {
      return Optional.empty();
    }
    work.waitUntil(deadline);
    return Optional.of(
        new Verdict(
            node.name(),
            "",
            Reason.WAITS_FOR_VOLUMES,
            "the reboot waits until %s for volumes to detach: %s"
                .formatted(deadline, Texts.some(volumes(node))),
            new Since.At(since),
            "wait, check the CSI driver, or lower drainConfig.volumeDetachTimeout"));
  }

  /// Ends the wait when the reboot starts, and warns if volumes are still attached.
  public static void end(NodeContext node, NodePlanBuilder work) {
    if (!work.rollout().drain().volumesSince().equals(Instant.EPOCH) && outstanding(node)) {
      String note =
          "[%s] rebooting node %s although drainConfig.volumeDetachTimeout passed with volumes attached: %s"
              .formatted(node.context().name(), node.name(), Texts.some(volumes(node)));
      work.emit(EventType.VOLUME_DETACH_TIMEOUT, note);
    }
    work.put(work.rollout().withDrain(work.rollout().drain().withVolumesSince(Instant.EPOCH)));
  }

  /// Estimates whether a volume has yet to detach. True if an attached volume is unused, or the
  /// node has more volumes than its pods have PVCs. An exact answer needs access to all PVCs and
  /// PVs.
  private static boolean outstanding(NodeContext node) {
    NodeTeardown teardown = node.node().teardown();
    long staying =
        node.context().snapshot().pods().onNodes().getOrDefault(node.name(), List.of()).stream()
            .filter(pod -> !pod.finished())
            .flatMap(pod -> pod.claims().stream())
            .distinct()
            .count();
    return volumes(node).size() > staying
        || !teardown.volumesInUse().containsAll(teardown.volumesAttached());
  }

  private static SortedSet<String> volumes(NodeContext node) {
    SortedSet<String> all = new TreeSet<>(node.node().teardown().volumesAttached());
    all.addAll(node.node().teardown().volumesInUse());
    return all;
  }
}
