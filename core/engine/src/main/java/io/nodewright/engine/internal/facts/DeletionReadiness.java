package io.nodewright.engine.internal.facts;

import io.nodewright.engine.internal.shared.Activity;
import io.nodewright.engine.status.Texts;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// Whether a NodeWright that is being deleted can release its nodes, and what blocks that.
public final class DeletionReadiness {

  private final ReconcileContext context;
  private final SortedMap<String, NodeContext> nodes;

  public DeletionReadiness(Scope scope) {
    this.context = scope.context();
    this.nodes = scope.representatives();
  }

  /// Why the deletion is blocked; empty if it is not.
  public Optional<DeletionHold> hold() {
    if (!context.view().deleting()) {
      return Optional.empty();
    }
    SortedSet<String> unreadable = new TreeSet<>();
    nodes.forEach(
        (name, node) -> {
          if (node.unreadable().isPresent()) {
            unreadable.add(name);
          }
        });
    if (!unreadable.isEmpty()) {
      return Optional.of(
          new DeletionHold(
              "MalformedNodeState",
              "the state of node(s) %s cannot be read; repair or remove annotation nodeState_%s there"
                  .formatted(Texts.some(unreadable), context.name())));
    }
    return context
        .forbids(Activity.RESUME)
        .filter(_ -> uninstallWork())
        .map(
            hold ->
                new DeletionHold(
                    hold.word() + "WithPendingUninstall",
                    "packages have to be uninstalled, but %s; run %s"
                        .formatted(
                            NodeWrightHolds.cause(hold, context),
                            NodeWrightHolds.remedy(hold, context))));
  }

  /// Whether the NodeWright is being deleted and waits for no uninstall or health check.
  public boolean readyToRelease() {
    return context.view().deleting()
        && hold().isEmpty()
        && !uninstallWork()
        && (!context.allows(Activity.GIVE_UP)
            || nodes.values().stream()
                .noneMatch(node -> node.cordon().held() && node.health().keepsCordon()));
  }

  private boolean uninstallWork() {
    return nodes.values().stream().anyMatch(NodeContext::uninstallWork);
  }

  public record DeletionHold(String reason, String message) {}
}
