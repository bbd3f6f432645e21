package io.nodewright.engine.internal.shared;

import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.drain.ProtectedPods;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Decides whose `podNonInterruptLabels` apply to a drain.
public final class PodProtection {
  private PodProtection() {}

  /// The pods that the NodeWright waits for on the node, sorted. A reboot request has no manifest
  /// in which to protect pods, so it obeys all NodeWrights that select the node.
  public static List<PodRef> holding(
      NodeWrightView view,
      Collection<NodeWrightView> all,
      NodeView node,
      Collection<PodView> pods) {
    Stream<NodeWrightView> protectors =
        view.rebootRequest()
            ? all.stream().filter(each -> each.spec().nodeSelector().matches(node.labels()))
            : Stream.of(view);
    return protectors
        .flatMap(each -> ProtectedPods.holding(each.spec().protectedPods(), pods).stream())
        .distinct()
        .sorted()
        .toList();
  }
}
