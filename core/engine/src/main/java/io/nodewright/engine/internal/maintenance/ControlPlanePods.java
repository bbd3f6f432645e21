package io.nodewright.engine.internal.maintenance;

import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.maintenance.ControlPlane;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/// The static pods of the control plane. A kubelet behind a load balancer stays Ready without its
/// local etcd or API server, so [ControlPlaneLimit] alone would take such a member for healthy.
final class ControlPlanePods {
  /// The components whose loss matters more than that of the others, in ascending order.
  private static final List<String> VITAL = List.of("kube-apiserver", "etcd");

  private final List<NodeView> members;
  private final SortedMap<String, List<PodView>> pods;

  ControlPlanePods(FleetSnapshot snapshot) {
    members =
        snapshot.nodes().values().stream()
            .filter(node -> ControlPlane.isMember(node.labels()))
            .toList();
    pods = snapshot.pods().onNodes();
  }

  List<String> members() {
    return members.stream().map(NodeView::name).toList();
  }

  /// Whether disrupting the node could take a further member down.
  boolean concern(NodeView node) {
    return members.size() > 1 && node.ready() && ControlPlane.isMember(node.labels());
  }

  boolean listed() {
    return members.stream().map(NodeView::name).allMatch(pods::containsKey);
  }

  /// The outages that `node` must wait for: those that matter more than any that it has itself. So
  /// the member in the worst state can always be fixed, and a broken scheduler is no reason to stop
  /// a second etcd. Empty until the pods are [#listed].
  List<String> blockers(NodeView node) {
    if (!listed()) {
      return List.of();
    }
    int own = outages(node).mapToInt(Outage::rank).max().orElse(Integer.MIN_VALUE);
    return members.stream()
        .flatMap(this::outages)
        .filter(outage -> outage.rank() > own)
        .map(Outage::description)
        .sorted()
        .toList();
  }

  private record Outage(String component, String description) {
    int rank() {
      return VITAL.indexOf(component);
    }
  }

  private Stream<Outage> outages(NodeView node) {
    return Stream.concat(
        staticPods(node)
            .filter(pod -> pod.termination().unreadyMirror())
            .map(
                pod ->
                    new Outage(
                        component(pod),
                        "%s (pod %s/%s is not Ready)"
                            .formatted(node.name(), pod.ref().namespace(), pod.ref().name()))),
        VITAL.stream()
            .filter(component -> lacks(node, component))
            .map(
                component ->
                    new Outage(
                        component,
                        "%s (it has no %s pod, unlike the others)"
                            .formatted(node.name(), component))));
  }

  /// A kubelet deletes the mirror pod of a manifest that was removed or broken. Only the other
  /// nodes with the same roles show that there should be one.
  private boolean lacks(NodeView node, String component) {
    List<NodeView> peers =
        members.stream()
            .filter(other -> !other.name().equals(node.name()) && roles(other).equals(roles(node)))
            .toList();
    return !runs(node, component)
        && !peers.isEmpty()
        && peers.stream().allMatch(other -> runs(other, component));
  }

  private boolean runs(NodeView node, String component) {
    return staticPods(node).anyMatch(pod -> component(pod).equals(component));
  }

  private static List<String> roles(NodeView node) {
    return ControlPlane.LABELS.stream().filter(node.labels()::containsKey).toList();
  }

  private Stream<PodView> staticPods(NodeView node) {
    return pods.getOrDefault(node.name(), List.of()).stream()
        .filter(pod -> "control-plane".equals(pod.labels().get("tier")));
  }

  private static String component(PodView pod) {
    return pod.labels().getOrDefault("component", "");
  }
}
