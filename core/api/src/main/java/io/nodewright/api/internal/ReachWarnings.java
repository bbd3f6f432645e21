package io.nodewright.api.internal;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Texts;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Warns when a NodeWright reaches no node, leaves nodes behind, or may take all of its nodes down
/// together.
public final class ReachWarnings {
  public static final String NO_NODE = "nodeSelectors matches no Linux node";
  public static final String NO_BUDGET =
      "no budget limits the interrupts, so all selected nodes may be drained at once; set interruptionBudget or deploymentPolicy";

  private ReachWarnings() {}

  /// The warning, if any.
  ///
  /// @param nodes all nodes in the cluster; empty while they are unknown
  public static Optional<String> of(
      NodeWrightView view,
      Collection<NodeView> nodes,
      Supplier<Collection<MaintenancePolicyView>> policies) {
    List<NodeView> selected =
        nodes.stream()
            .filter(node -> node.linux() && view.spec().nodeSelector().matches(node.labels()))
            .toList();
    if (selected.isEmpty()) {
      return Optional.of(NO_NODE + "; correct it, unless the nodes have yet to join")
          .filter(_ -> !nodes.isEmpty());
    }
    if (!interruptsWithoutBudget(view)) {
      return Optional.empty();
    }
    List<Guardrails> limits =
        policies.get().stream()
            .map(MaintenancePolicyView::spec)
            .filter(
                each ->
                    !(each.maxUnavailable() instanceof Budget.Unset
                        && each.topologyKey().isEmpty()))
            .toList();
    boolean exposed =
        selected.stream()
            .anyMatch(
                node ->
                    limits.stream().noneMatch(each -> each.nodeSelector().matches(node.labels())));
    return Optional.of(NO_BUDGET).filter(_ -> exposed);
  }

  /// Names the nodes that have its packages, but that no uninstall will reach.
  public static Optional<String> leftBehind(NodeWrightView view, Collection<NodeView> nodes) {
    List<String> left =
        nodes.stream()
            .filter(node -> !view.spec().nodeSelector().matches(node.labels()))
            .filter(
                node ->
                    !node.record(view.name()).entries().isEmpty()
                        || !node.record(view.name()).managedEntries().isEmpty())
            .map(NodeView::name)
            .toList();
    return left.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "its changes stay on the hosts that nodeSelectors no longer matches (%s); to undo them, uninstall while they are selected"
                .formatted(Texts.some(left)));
  }

  public static boolean interruptsWithoutBudget(NodeWrightView view) {
    return view.spec().budget() instanceof Budget.Unset
        && view.spec().deploymentPolicy().isEmpty()
        && view.spec().packages().values().stream()
            .anyMatch(
                each ->
                    each.interrupt() instanceof Interrupt.Of || !each.configInterrupts().isEmpty());
  }
}
