package io.nodewright.engine.inspection;

import io.nodewright.engine.names.ByName;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a package that installs updates has reported in an inspection, apart from its answer.
///
/// @param values the text of each line `nodewright.NAME=VALUE`, by name. Unknown names and
///   malformed values are dropped.
public record UpdateReport(SortedMap<String, String> values) {
  private static final String PREFIX = "nodewright.";
  private static final String REBOOT = "reboot";
  private static final String PIN = "pin";
  private static final Pattern VALID =
      Pattern.compile(
          "(pending|held|inactive|unreadable)=\\d{1,6}( [ -~]{1,400})?|reboot=\\d{1,11}|pin=\\p{Alnum}{1,3000}");

  public static final UpdateReport NONE = new UpdateReport(ByName.empty());

  /// The pin that allows no update.
  public static final String NOTHING = "none";

  /// The lists of a recheck.
  public enum Kind {
    /// Updates that a repair would install.
    PENDING,
    /// Updates that it would not.
    HELD,
    /// What still runs an old version.
    INACTIVE,
    /// Sources that could not be read.
    UNREADABLE;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public UpdateReport {
    SortedMap<String, String> valid = new TreeMap<>(values);
    valid
        .entrySet()
        .removeIf(each -> !VALID.matcher(each.getKey() + "=" + each.getValue()).matches());
    values = ByName.copyOf(valid);
  }

  /// Whether a line of the agent's report has a value, and not a message.
  public static boolean isValue(String line) {
    return line.startsWith(PREFIX) && line.contains("=");
  }

  /// Whether the text has the form of a pin, which is safe in a Job's environment.
  public static boolean isPin(String text) {
    return VALID.matcher(PIN + "=" + text).matches();
  }

  /// Reads the values among the lines of the agent's report.
  public static UpdateReport parse(List<String> lines) {
    SortedMap<String, String> values = new TreeMap<>();
    lines.stream()
        .filter(UpdateReport::isValue)
        .map(line -> line.substring(PREFIX.length()).split("=", 2))
        .forEach(parts -> values.put(parts[0], parts[1]));
    return new UpdateReport(values);
  }

  /// Whether it says what is pending, which makes the package's drift routine.
  public boolean present() {
    return values.containsKey(Kind.PENDING.word());
  }

  public int count(Kind kind) {
    return Integer.parseInt(values.getOrDefault(kind.word(), "0").split(" ", 2)[0]);
  }

  /// The first of the list's names. There may be fewer than [#count].
  public List<String> names(Kind kind) {
    return Stream.of(values.getOrDefault(kind.word(), "0").split(" +", -1)).skip(1).toList();
  }

  public boolean has(Kind kind) {
    return count(kind) > 0;
  }

  /// Since when the host has needed a reboot; empty if it needs none.
  public Optional<Instant> rebootSince() {
    return Optional.ofNullable(values.get(REBOOT)).map(Long::parseLong).map(Instant::ofEpochSecond);
  }

  /// The package's own code for the versions that it has just installed.
  public Optional<String> pin() {
    return Optional.ofNullable(values.get(PIN));
  }

  /// A copy that keeps the earlier report's time, if both need a reboot.
  public UpdateReport after(UpdateReport earlier) {
    SortedMap<String, String> all = new TreeMap<>(values);
    rebootSince()
        .flatMap(since -> earlier.rebootSince().filter(since::isAfter))
        .ifPresent(since -> all.put(REBOOT, Long.toString(since.getEpochSecond())));
    return new UpdateReport(all);
  }

  /// The report of a host that has nothing left to do but this report's reboot.
  public UpdateReport onlyReboot() {
    return new UpdateReport(
        new TreeMap<>(Map.of(Kind.PENDING.word(), "0", REBOOT, values.getOrDefault(REBOOT, ""))));
  }

  /// A copy that says that no source could be read.
  public UpdateReport unreadable() {
    SortedMap<String, String> all = new TreeMap<>(values);
    all.put(Kind.UNREADABLE.word(), "1 all");
    return new UpdateReport(all);
  }

  /// A copy with only the length of each list.
  public UpdateReport withoutNames() {
    SortedMap<String, String> all = new TreeMap<>(values);
    all.replaceAll((_, value) -> value.split(" ", 2)[0]);
    return new UpdateReport(all);
  }

  /// Whether the host may lack a fix even after a repair.
  public boolean incomplete() {
    return has(Kind.HELD) || has(Kind.INACTIVE) || has(Kind.UNREADABLE);
  }
}
