package io.nodewright.engine.status;

import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.engine.status.Verdict.Severity;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The `NodesHeld` condition: one line for each wait reason that is not routine, most severe first.
/// It is read back because it is the only record of when a pause or a taint began to hold a node.
///
/// @param waits the wait of the first node with each reason
public record HeldNodes(List<Verdict> waits) {
  /// The condition's type.
  public static final String CONDITION = "NodesHeld";

  private static final int MAX_CAUSE = 800;
  private static final int MAX_LINES = 10;
  private static final Pattern LINE =
      Pattern.compile(
          "(\\w+) on (\\S+)(?: \\(package (\\S+)\\))? since (\\S+): (.*?)\\.(?: Remedy: (.*?)\\.)?(?: Also on .*)?");

  /// Reasons that begin for all affected nodes at once.
  private static final List<Reason> COLLECTIVE =
      List.of(
          Reason.PAUSED,
          Reason.DISABLED,
          Reason.POLICY_MISSING,
          Reason.SPEC_UNUSABLE,
          Reason.BUDGET_EXHAUSTED,
          Reason.MAINTENANCE_WINDOW,
          Reason.MAINTENANCE_BUDGET,
          Reason.MAINTENANCE_TOPOLOGY,
          Reason.MAINTENANCE_HEALTH,
          Reason.MAINTENANCE_POLICY_INVALID,
          Reason.MAINTENANCE_POLICY_UNREADABLE,
          Reason.MAINTENANCE_CONTROL_PLANE,
          Reason.ROLLOUT_STOPPED);

  /// Whether the status has the condition.
  public static boolean reported(PublishedStatus status) {
    return status.conditions().stream().anyMatch(each -> each.type().equals(CONDITION));
  }

  /// Reads the condition, skipping lines that this version does not understand.
  public static HeldNodes of(PublishedStatus status) {
    return new HeldNodes(
        status.conditions().stream()
            .filter(each -> each.type().equals(CONDITION))
            .flatMap(each -> each.message().lines())
            .map(LINE::matcher)
            .filter(Matcher::matches)
            .flatMap(HeldNodes::parse)
            .toList());
  }

  private static Stream<Verdict> parse(Matcher line) {
    try {
      Since since = new Since.At(Instant.parse(line.group(4)));
      String packageName = line.group(3) == null ? "" : line.group(3);
      String remedy = line.group(6) == null ? "" : line.group(6);
      return Stream.of(Reason.values())
          .filter(reason -> reason.word().equals(line.group(1)))
          .map(
              reason ->
                  new Verdict(line.group(2), packageName, reason, line.group(5), since, remedy));
    } catch (DateTimeParseException _) {
      return Stream.empty();
    }
  }

  /// The stored wait with this reason.
  public Optional<Verdict> find(Reason reason) {
    return waits.stream().filter(each -> each.reason() == reason).findFirst();
  }

  /// Fills in an unknown start time from the condition, or else with `otherwise`.
  public Verdict dated(Verdict wait, Since otherwise) {
    if (wait.since() instanceof Since.At) {
      return wait;
    }
    Since since =
        find(wait.reason())
            .filter(
                stored -> stored.node().equals(wait.node()) || COLLECTIVE.contains(wait.reason()))
            .map(Verdict::since)
            .orElse(otherwise);
    return new Verdict(
        wait.node(), wait.packageName(), wait.reason(), wait.message(), since, wait.release());
  }

  /// Sets the condition from a decision's wait reasons, unless no node is held.
  ///
  /// @return its message; empty if no node is held
  public String update(Conditions conditions, List<Verdict> verdicts, Instant now) {
    SortedMap<Reason, List<Verdict>> byReason =
        new TreeMap<>(
            Comparator.comparing(Reason::severity)
                .reversed()
                .thenComparing(Comparator.naturalOrder()));
    for (Verdict wait : Verdicts.perNode(verdicts, Severity.HELD)) {
      byReason.computeIfAbsent(wait.reason(), _ -> new ArrayList<>()).add(wait);
    }
    List<String> lines = new ArrayList<>();
    for (List<Verdict> same : byReason.values()) {
      String others = same.size() > 1 ? " Also on " + (same.size() - 1) + " other node(s)." : "";
      lines.add(describe(dated(same.getFirst(), new Since.At(now))) + others);
    }
    String message = String.join("\n", lines);
    if (!lines.isEmpty()) {
      conditions.set(CONDITION, true, byReason.firstKey().word(), message);
    }
    return message;
  }

  /// One line for each of the first ten waits, and the number of the rest.
  public static String list(List<Verdict> waits) {
    return String.join("\n", waits.stream().limit(MAX_LINES).map(HeldNodes::describe).toList())
        + (waits.size() > MAX_LINES ? "\nAnd " + (waits.size() - MAX_LINES) + " more." : "");
  }

  /// One line with the reason, node, start time, cause and remedy.
  public static String describe(Verdict wait) {
    String cause = wait.message().replaceAll("\\R+", " ").replaceFirst("\\.$", "");
    if (cause.codePointCount(0, cause.length()) > MAX_CAUSE) {
      cause = cause.substring(0, cause.offsetByCodePoints(0, MAX_CAUSE)) + " [truncated]";
    }
    return "%s%s%s%s: %s.%s"
        .formatted(
            wait.reason().word(),
            wait.node().isEmpty() ? "" : " on " + wait.node(),
            wait.packageName().isEmpty() ? "" : " (package " + wait.packageName() + ")",
            wait.since() instanceof Since.At(var time)
                ? " since " + time.truncatedTo(ChronoUnit.SECONDS)
                : "",
            cause,
            wait.release().isEmpty() ? "" : " Remedy: " + wait.release() + ".");
  }
}
