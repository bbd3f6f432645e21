package io.nodewright.controller.publish;

import io.nodewright.controller.cache.Caches;
import io.nodewright.engine.action.Action.Event;
import io.nodewright.engine.action.Action.Subject;
import io.nodewright.engine.snapshot.Refusal;
import java.util.function.Consumer;

/// Emits an event the first time the API server rejects a create.
public final class RefusalEvents implements Consumer<Refusal> {

  private final EventWriter events;
  private final Caches caches;

  /// @param caches provide the UIDs of the objects that events refer to
  public RefusalEvents(EventWriter events, Caches caches) {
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
    events.record(
        switch (refusal.kind()) {
          case NAME_TAKEN -> event(refusal, regarding, related, "NameConflict", "NameConflict");
          case REJECTED ->
              event(
                  refusal,
                  regarding,
                  related,
                  "Apply",
                  refusal.object().startsWith("ConfigMap") ? "ConfigMapRejected" : "JobRejected");
        });
  }

  private static Event event(
      Refusal refusal, Subject regarding, Subject related, String reason, String action) {
    return new Event(
        regarding,
        related,
        true,
        reason,
        action,
        refusal.object() + ": " + refusal.message(),
        refusal.since());
  }
}
