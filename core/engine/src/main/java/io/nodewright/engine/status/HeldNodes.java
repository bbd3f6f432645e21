package io.nodewright.engine.status;

import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.engine.status.Verdict.Severity;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Why a NodeWright's nodes are held, as shown in the `NodesHeld` condition. The waits are stored
/// in `status.waits` and read back, because nothing else records when a pause or taint began.
///
/// @param waits one wait per reason, taken from the first node that has that reason
public record HeldNodes(List<Verdict> waits) {
  public static final String CONDITION = "NodesHeld";

  private static final int MAX_CAUSE = 800;
  private static final int MAX_LINES = 10;

  public static boolean reported(PublishedStatus status) {
    return !status.waits().isEmpty();
  }

  /// The waits in `status.waits`.
  public static HeldNodes of(PublishedStatus status) {
    return new HeldNodes(status.waits().stream().map(WaitSummary::first).toList());
  }

  public Optional<Verdict> find(Reason reason) {
    return waits.stream().filter(each -> each.reason() == reason).findFirst();
  }

  /// A rejected write that holds a whole node, whatever its packages. Only the operator can see it.
  public Optional<Verdict> rejectedForNode() {
    return find(Reason.REFUSED)
        .filter(wait -> wait.packageName().isEmpty() && !wait.node().isEmpty());
  }

  /// If `wait` has no start time, uses that of the matching stored wait, or else `otherwise`.
  public Verdict dated(Verdict wait, Since otherwise) {
    if (wait.since() instanceof Since.At) {
      return wait;
    }
    Since since =
        find(wait.reason())
            .filter(
                stored ->
                    stored.node().equals(wait.node())
                        || wait.reason().scope() == Verdict.WaitStartScope.ROLLOUT)
            .map(Verdict::since)
            .orElse(otherwise);
    return new Verdict(
        wait.node(), wait.packageName(), wait.reason(), wait.message(), since, wait.remedy());
  }

  /// The next `status.waits`: one entry for each reason that is not routine, most severe first.
  public List<WaitSummary> summarize(List<Verdict> verdicts, Instant now) {
    return summarize(verdicts, List.of(), now);
  }

  /// Like [#summarize(List, Instant)], and also lists the routine waits among `lasting`.
  public List<WaitSummary> summarize(List<Verdict> verdicts, List<Verdict> lasting, Instant now) {
    List<Verdict> published = new ArrayList<>(Verdicts.perNode(verdicts, Severity.HELD));
    lasting.stream()
        .filter(wait -> wait.reason().severity() == Severity.ROUTINE)
        .forEach(published::add);
    SortedMap<Reason, List<Verdict>> byReason =
        new TreeMap<>(
            Comparator.comparing(Reason::severity)
                .reversed()
                .thenComparing(Comparator.naturalOrder()));
    for (Verdict wait : published) {
      byReason.computeIfAbsent(wait.reason(), _ -> new ArrayList<>()).add(wait);
    }
    return byReason.values().stream()
        .map(
            same ->
                new WaitSummary(bounded(dated(same.getFirst(), new Since.At(now))), same.size()))
        .toList();
  }

  /// Sets the `NodesHeld` condition, with one line for each wait. Does nothing if there are none.
  ///
  /// @return its message; empty if no node is held
  public static String setCondition(Conditions conditions, List<WaitSummary> waits) {
    List<String> lines = new ArrayList<>();
    for (WaitSummary wait : waits) {
      int others = wait.nodeCount() - 1;
      lines.add(
          line(wait.first())
              + (others > 0 && !wait.first().node().isEmpty()
                  ? " Also on " + others + " other node(s)."
                  : ""));
    }
    String message = String.join("\n", lines);
    if (!waits.isEmpty()) {
      conditions.set(CONDITION, true, waits.getFirst().first().reason().word(), message);
    }
    return message;
  }

  /// @deprecated use [#summarize] and [#setCondition]
  @Deprecated
  public String update(Conditions conditions, List<Verdict> verdicts, Instant now) {
    return setCondition(conditions, summarize(verdicts, now));
  }

  /// One line for each of the first ten waits, then a count of the remaining ones.
  public static String list(List<Verdict> waits) {
    return String.join("\n", waits.stream().limit(MAX_LINES).map(HeldNodes::describe).toList())
        + (waits.size() > MAX_LINES ? "\nAnd " + (waits.size() - MAX_LINES) + " more." : "");
  }

  /// One line with the reason, node, start time, cause and remedy.
  public static String describe(Verdict wait) {
    return line(bounded(wait));
  }

  /// Normalizes a wait for storage: whole seconds, and a cause on one line of limited length.
  private static Verdict bounded(Verdict wait) {
    String cause = Texts.abridged(wait.message().replaceFirst("\\.$", ""), MAX_CAUSE);
    Since since =
        wait.since() instanceof Since.At(var time)
            ? new Since.At(time.truncatedTo(ChronoUnit.SECONDS))
            : wait.since();
    return new Verdict(wait.node(), wait.packageName(), wait.reason(), cause, since, wait.remedy());
  }

  private static String line(Verdict wait) {
    return "%s%s%s%s: %s.%s"
        .formatted(
            wait.reason().word(),
            wait.node().isEmpty() ? "" : " on " + wait.node(),
            wait.packageName().isEmpty() ? "" : " (package " + wait.packageName() + ")",
            wait.since() instanceof Since.At(var time) ? " since " + time : "",
            wait.message(),
            wait.remedy().isEmpty() ? "" : " Remedy: " + wait.remedy() + ".");
  }
}
