package io.nodewright.engine.status;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Parses the waits from the `NodesHeld` condition's message, for a status that was written before
/// `status.waits` existed.
final class HeldMessageParser {

  private static final Pattern LINE =
      Pattern.compile(
          "(\\w+) on (\\S+)(?: \\(package (\\S+)\\))? since (\\S+): (.*?)\\.(?: Remedy: (.*?)\\.)?(?: Also on (\\d{1,9}) .*)?");

  private HeldMessageParser() {}

  /// Skips lines that this version does not understand.
  static List<WaitSummary> parse(List<Condition> conditions) {
    return conditions.stream()
        .filter(each -> each.type().equals(HeldNodes.CONDITION))
        .flatMap(each -> each.message().lines())
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .flatMap(HeldMessageParser::parse)
        .toList();
  }

  private static Stream<WaitSummary> parse(Matcher line) {
    try {
      Since since = new Since.At(Instant.parse(line.group(4)));
      String packageName = Objects.requireNonNullElse(line.group(3), "");
      String remedy = Objects.requireNonNullElse(line.group(6), "");
      int others = Integer.parseInt(Objects.requireNonNullElse(line.group(7), "0"));
      return Verdict.Reason.of(line.group(1)).stream()
          .map(
              reason ->
                  new Verdict(line.group(2), packageName, reason, line.group(5), since, remedy))
          .map(first -> new WaitSummary(first, others + 1));
    } catch (DateTimeParseException _) {
      return Stream.empty();
    }
  }
}
