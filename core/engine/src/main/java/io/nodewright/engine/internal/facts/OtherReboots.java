package io.nodewright.engine.internal.facts;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds the other nodes whose reboot uses up PodDisruptionBudgets. A dry-run eviction reserves
/// nothing, and a pod reads Ready for most of a minute after its host has gone down.
public final class OtherReboots {

  private OtherReboots() {}

  /// The dry-run eviction of one of the node's pods.
  ///
  /// @param starting the nodes whose reboot this reconcile has planned so far
  public static Action check(NodeContext node, PodRef pod, Collection<String> starting) {
    SortedSet<String> others = new TreeSet<>();
    if (node.drain().pods().stream()
        .anyMatch(each -> each.tolerantWorkload() && each.ref().equals(pod))) {
      others.addAll(starting);
      others.addAll(rebooting(node.context().snapshot()));
      others.remove(node.name());
    }
    return new Action.CheckEviction(pod, node.node(), node.context().view(), List.copyOf(others));
  }

  static boolean reboots(JobFacts job) {
    return job.run().reboots() && job.active();
  }

  private static List<String> rebooting(FleetSnapshot snapshot) {
    Stream<String> withJob =
        snapshot.jobs().values().stream()
            .flatMap(List::stream)
            .filter(OtherReboots::reboots)
            .map(job -> job.key().node());
    Stream<String> writing =
        snapshot.busyNodes().entrySet().stream()
            .filter(busy -> mayBeStarting(snapshot, busy.getKey(), busy.getValue()))
            .map(Map.Entry::getKey);
    return Stream.concat(withJob, writing).toList();
  }

  /// Whether the write in flight may be creating a reboot's Job.
  private static boolean mayBeStarting(FleetSnapshot snapshot, String name, String nodeWright) {
    NodeView node = snapshot.nodes().get(name);
    return node != null
        && node.unschedulable()
        && snapshot.pods().onNodes().containsKey(name)
        && node.record(nodeWright).entries().values().stream()
            .map(PackageRecord::stage)
            .anyMatch(stage -> stage == Stage.CONFIG || stage.isInterrupt() || stage.isUninstall());
  }
}
