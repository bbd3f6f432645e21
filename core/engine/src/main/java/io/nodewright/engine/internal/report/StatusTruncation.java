package io.nodewright.engine.internal.report;

import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.status.Conditions;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.StatusLimit;
import java.util.stream.Stream;

/// Shrinks the status to fit the [StatusLimit], and adds a condition that says what was omitted.
public final class StatusTruncation {

  private StatusTruncation() {}

  public static PublishedStatus apply(ReconcileContext context, PublishedStatus full) {
    StatusLimit.Bounded bounded = StatusLimit.DEFAULT.apply(full);
    if (bounded.omitted().isEmpty()) {
      return full;
    }
    String message =
        "The status is too large and omits %s. Run kubectl nodewright node status --nodewright %s, or read the Nodes' annotations."
            .formatted(bounded.omitted(), context.name());

    Conditions added =
        new Conditions(
            context.view().status().conditions(), context.view().generation(), context.now());
    added.set(StatusLimit.CONDITION, true, "SizeLimit", message);
    return bounded
        .status()
        .withConditions(Stream.concat(full.conditions().stream(), added.all().stream()).toList());
  }
}
