package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.maintenance.ControlPlane;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/// The static pods of the control plane. A kubelet behind a load balancer stays Ready without its
/// local etcd or API server, so [ControlPlaneLimit] alone would take such a member for healthy.
final class ControlPlanePods {
  /// The components whose loss matters more than that of the others, in ascending order.
  private static final List<String> VITAL = List.of("kube-apiserver", "etcd");

  private final List<String> members;
  private final SortedMap<String, List<PodView>> pods;

  ControlPlanePods(FleetSnapshot snapshot) {
    members =
        snapshot.nodes().values().stream()
            .filter(node -> ControlPlane.isMember(node.labels()))
            .map(NodeView::name)
            .toList();
    pods = snapshot.pods().onNodes();
  }

  List<String> members() {
    return members;
  }

  /// Whether disrupting the node could take a further member down.
  boolean concern(NodeView node) {
    return members.size() > 1 && node.ready() && ControlPlane.isMember(node.labels());
  }

  boolean listed() {
    return members.stream().allMatch(pods::containsKey);
  }

  /// The pods that `node` must wait for: those that matter more than any that it has lost itself.
  /// So the member in the worst state can always be fixed, and a broken scheduler is no reason to
  /// stop a second etcd. Empty until the pods are [#listed].
  List<PodView> blockers(NodeView node) {
    if (!listed()) {
      return List.of();
    }
    int own = unready(node.name()).mapToInt(ControlPlanePods::rank).max().orElse(Integer.MIN_VALUE);
    return members.stream()
        .flatMap(this::unready)
        .filter(pod -> rank(pod) > own)
        .sorted(Comparator.comparing(PodView::ref))
        .toList();
  }

  private Stream<PodView> unready(String node) {
    return pods.getOrDefault(node, List.of()).stream()
        .filter(pod -> pod.termination().unreadyMirror())
        .filter(pod -> "control-plane".equals(pod.labels().get("tier")));
  }

  private static int rank(PodView pod) {
    return VITAL.indexOf(pod.labels().getOrDefault("component", ""));
  }
}
