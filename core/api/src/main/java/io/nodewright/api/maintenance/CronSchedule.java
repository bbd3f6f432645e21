package io.nodewright.api.maintenance;

import io.nodewright.engine.maintenance.Window;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A cron schedule in a time zone. If a daylight saving change skips a start time, the schedule
/// fires when the clocks change. If a start time occurs twice, it fires only the first time.
final class CronSchedule implements Window.Schedule {
  private static final Pattern SPACE = Pattern.compile("\\s+", Pattern.UNICODE_CHARACTER_CLASS);

  private final List<CronExpression> alternatives;
  private final ZoneId zone;

  /// @throws IllegalArgumentException if the expression is invalid or matches no date
  CronSchedule(String expression, ZoneId zone) {
    this.zone = zone;
    // Unlike CronJob, accept `||` and `|`. Stored policies may use them, and rejecting such a
    // policy would block disruptions on its nodes.
    this.alternatives =
        Stream.of(expression.toUpperCase(Locale.ROOT).split("\\|\\|", -1))
            .filter(part -> !part.isBlank())
            .flatMap(CronSchedule::parse)
            .toList();
    if (nextAfter(Instant.EPOCH).equals(Instant.MAX)) {
      throw new IllegalArgumentException("it matches no date");
    }
  }

  ZoneId zone() {
    return zone;
  }

  /// Whether both day fields are restricted, so that a date needs to match only one of them.
  boolean bothDayFieldsRestricted() {
    return alternatives.stream().anyMatch(CronExpression::bothDayFieldsRestricted);
  }

  @Override
  public Instant nextAfter(Instant time) {
    return alternatives.stream()
        .map(each -> nextAfter(each, time))
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }

  private Instant nextAfter(CronExpression expression, Instant time) {
    for (var next = expression.nextAfter(LocalDateTime.ofInstant(time, zone));
        next.isPresent();
        next = expression.nextAfter(next.get())) {
      Instant start = resolve(next.get());
      if (start.isAfter(time)) {
        return start;
      }
    }
    return Instant.MAX;
  }

  private Instant resolve(LocalDateTime wall) {
    ZoneOffsetTransition change = zone.getRules().getTransition(wall);
    return change != null && change.isGap() ? change.getInstant() : wall.atZone(zone).toInstant();
  }

  /// `0 22|3 * * FRI|SUN` stands for `0 22 * * FRI` and `0 3 * * SUN`.
  private static Stream<CronExpression> parse(String text) {
    List<List<String>> fields =
        SPACE
            .splitAsStream(text)
            .filter(field -> !field.isEmpty())
            .map(field -> List.of(field.split("\\|", -1)))
            .toList();
    int count = fields.stream().mapToInt(List::size).max().orElse(1);
    if (fields.stream().anyMatch(field -> field.size() != 1 && field.size() != count)) {
      throw new IllegalArgumentException("its fields have different numbers of \"|\"");
    }
    return IntStream.range(0, count)
        .mapToObj(i -> fields.stream().map(field -> field.get(i % field.size())).toList())
        .map(CronExpression::new);
  }
}
