package io.nodewright.engine.internal.facts;

import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.Optional;

/// The wait reasons for requests that the API server has rejected.
public final class RejectedRequests {
  private RejectedRequests() {}

  public static Verdict waitReason(NodeContext node, Refusal refusal) {
    // Pass no start time, so that the start time in the stored status is kept. `refusal.since()` is
    // held only in memory, and would change when the operator restarts.
    return new Verdict(
        node.name(),
        "",
        refusal.kind() == Refusal.Kind.NAME_TAKEN ? Reason.NAME_TAKEN : Reason.REFUSED,
        refusal.object() + ": " + refusal.message(),
        new Since.Unknown(),
        "fix the reported error; the operator retries automatically");
  }

  /// The wait of a node whose latest update was rejected.
  public static Optional<Verdict> ofNodeUpdate(NodeContext node) {
    ReconcileContext context = node.context();
    return context.refusedOn(node.name())
        ? Optional.ofNullable(
                context.snapshot().refusals().get(Refusal.nodeKey(context.name(), node.name())))
            .map(refusal -> waitReason(node, refusal))
        : Optional.empty();
  }
}
