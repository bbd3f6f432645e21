package io.nodewright.engine.internal.report;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.internal.plan.config.ConfigDelivery;
import io.nodewright.engine.lifecycle.CurrentRecords;
import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.ArrayList;
import java.util.List;

/// Emits events, once per generation, when a `configMap` edit is held back or a package to be
/// uninstalled is not on any node.
final class OncePerGenerationEvents {

  private final ReconcileContext context;
  private final Scope scope;
  private final ConfigDelivery configDelivery;

  OncePerGenerationEvents(ReconcileContext context, Scope scope, ConfigDelivery configDelivery) {
    this.context = context;
    this.scope = scope;
    this.configDelivery = configDelivery;
  }

  /// Empty if the events for this generation were already emitted.
  List<Action> events() {
    List<Action> events = new ArrayList<>();
    if (!context.firstOfGeneration()) {
      return events;
    }
    for (PackageSpec spec : context.packages().values()) {
      configDelivery
          .held(spec)
          .ifPresent(why -> events.add(event(EventType.CONFIG_HELD, spec, why.message())));
      if (context.uninstalls(spec)
          && !context.view().deleting()
          && spec.undo() == PackageSpec.Undo.NONE) {
        uninstall(spec, events);
      }
    }
    return events;
  }

  private void uninstall(PackageSpec spec, List<Action> events) {
    if (scope.representatives().values().stream()
        .noneMatch(node -> CurrentRecords.named(node.entries(), spec.name()).isPresent())) {
      events.add(
          event(
              EventType.UNINSTALL_NOTHING_RECORDED,
              spec,
              "uninstall is requested, but no node has a record of it; it is not installed"
                  + " while uninstall.apply is true"));
    }
  }

  private Action event(EventType type, PackageSpec spec, String what) {
    return context.event(type, "Package [%s]: %s".formatted(spec.ref().shown(), what));
  }
}
