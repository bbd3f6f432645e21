package io.nodewright.engine.internal.plan.interrupt;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.OtherReboots;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.status.Texts;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Adds the last live checks of a node's pods before its interrupt Job is created. If a check
/// fails, the node's remaining actions are skipped, so the interrupt does not start.
final class PreInterruptChecks {
  private PreInterruptChecks() {}

  static void run(
      NodeContext node,
      NodePlanBuilder work,
      Interrupt.Type type,
      Collection<String> rebootsStarting) {
    ReconcileContext context = node.context();
    List<PodView> pods = node.drain().pods();
    work.first(
        new Action.ConfirmPods(
            node.name(),
            pods.stream()
                .map(pod -> pod.ref().uid())
                .collect(Collectors.toCollection(TreeSet::new))));
    List<PodView> tolerant =
        pods.stream()
            .filter(pod -> pod.workload() && pod.staysOnCordoned())
            .sorted(Comparator.comparing(PodView::ref))
            .toList();
    if (type != Interrupt.Type.REBOOT || tolerant.isEmpty()) {
      return;
    }
    if (!context.view().spec().drain().disableEviction()) {
      tolerant.stream()
          .filter(pod -> !pod.terminating())
          .forEach(pod -> work.first(OtherReboots.check(node, pod.ref(), rebootsStarting)));
    }
    String note =
        "[%s] rebooting node %s will stop pods that tolerate the cordon and were not drained: %s"
            .formatted(
                context.name(),
                node.name(),
                Texts.some(tolerant.stream().map(pod -> pod.ref().shown()).toList()));
    work.emit(EventType.PODS_NOT_DRAINED, note);
  }
}
