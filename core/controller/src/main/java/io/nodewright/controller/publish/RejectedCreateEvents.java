package io.nodewright.controller.publish;

import io.nodewright.controller.cache.Caches;
import io.nodewright.engine.action.Action.Subject;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.snapshot.Refusal;
import java.util.function.Consumer;

/// Emits an event the first time the API server rejects a create or a Node update.
public final class RejectedCreateEvents implements Consumer<Refusal> {

  private final EventWriter events;
  private final Caches caches;

  public RejectedCreateEvents(EventWriter events, Caches caches) {
    this.events = events;
    this.caches = caches;
  }

  @Override
  public void accept(Refusal refusal) {
    Subject nodeWright =
        caches
            .nodeWrights()
            .view(refusal.key().nodeWright())
            .map(view -> (Subject) new Subject.OfNodeWright(view.name(), view.uid()))
            .orElseGet(Subject.Nobody::new);
    Subject node =
        caches
            .nodes()
            .view(refusal.key().node())
            .map(view -> (Subject) new Subject.OfNode(view.name(), view.uid()))
            .orElseGet(Subject.Nobody::new);
    report(refusal, nodeWright, node);
    if (refusal.kind() == Refusal.Kind.REJECTED && node instanceof Subject.OfNode) {
      report(refusal, node, nodeWright);
    }
  }

  private void report(Refusal refusal, Subject regarding, Subject related) {
    if (regarding instanceof Subject.Nobody) {
      return;
    }
    EventType type =
        switch (refusal.kind()) {
          case NAME_TAKEN -> EventType.NAME_CONFLICT;
          case REJECTED ->
              switch (refusal.object().split(" ", 2)[0]) {
                case "ControllerRevision" -> EventType.REVISION_REJECTED;
                case "ConfigMap" -> EventType.CONFIG_MAP_REJECTED;
                case "Node" -> EventType.NODE_UPDATE_REJECTED;
                default -> EventType.JOB_REJECTED;
              };
        };
    events.record(
        type.event(
            regarding, related, refusal.object() + ": " + refusal.message(), refusal.since()));
  }
}
