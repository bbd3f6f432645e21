package io.nodewright.engine.internal.control;

import io.nodewright.engine.internal.admission.Admission;
import io.nodewright.engine.internal.admission.Admission.Effect;
import io.nodewright.engine.internal.admission.Admission.Held;
import io.nodewright.engine.internal.admission.AdmissionCheck;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.Scope;
import io.nodewright.engine.revision.AttemptLog;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.SortedMap;

/// Bounds the size of the [AttemptLog], and keeps nodes that would not fit from being drained.
public final class AttemptLogLimit implements AdmissionCheck {

  public static final String CAUSE =
      "waiting for other nodes to pass, because the rollout can track no more at once";

  /// The annotations of an object may take 256 KiB.
  static final int MAX_CHARS = 192 * 1024;

  /// Leaves room for the nodes that one reconcile cordons together.
  private static final int MAX_CHARS_TO_CORDON = 128 * 1024;

  private static final int QUOTES_PER_ENTRY = 6;
  private static final Held FULL =
      new Held(Effect.DELAY, Reason.WAITS_FOR_BATCH, CAUSE, "").with(Admission.HoldOption.QUEUE);

  private final boolean full;

  public AttemptLogLimit(Scope scope) {
    int draining =
        scope.nodes().values().stream()
            .filter(node -> node.cordon().held() && !node.ignored() && NodeAttempts.awaitsLog(node))
            .mapToInt(AttemptLogLimit::chars)
            .sum();
    full = draining + chars(scope.context().revision().attempts().entries()) >= MAX_CHARS_TO_CORDON;
  }

  @Override
  public Admission check(NodeContext node) {
    return full && !node.settled() && !node.cordon().held() && NodeAttempts.awaitsLog(node)
        ? FULL
        : Admission.OPEN;
  }

  /// Whether the log has no room for another node.
  public static boolean full(AttemptLog log) {
    return chars(log.entries()) >= MAX_CHARS;
  }

  static int chars(SortedMap<String, AttemptLog.Entry> entries) {
    return entries.entrySet().stream()
        .mapToInt(each -> chars(each.getKey(), each.getValue().node()))
        .sum();
  }

  static int chars(NodeContext node) {
    return chars(node.node().uid(), node.name());
  }

  private static int chars(String uid, String node) {
    return uid.length() + node.length() + QUOTES_PER_ENTRY;
  }
}
