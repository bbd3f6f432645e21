package io.nodewright.api.maintenance;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.nodewright.engine.maintenance.Window;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Locale;

/// A cron schedule in a time zone. A start that daylight saving skips happens when the clocks
/// change, and one that it repeats happens only the first time.
final class CronSchedule implements Window.Schedule {
  private static final CronParser PARSER =
      new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

  private final ExecutionTime times;
  private final ZoneId zone;

  /// @throws IllegalArgumentException if the expression is invalid or matches no date
  CronSchedule(String expression, ZoneId zone) {
    this.zone = zone;
    // cron-utils reads SUN as 7, which cannot start a range.
    String normalized =
        expression.strip().toUpperCase(Locale.ROOT).replaceAll("\\s+", " ").replace("SUN-", "0-");
    this.times = ExecutionTime.forCron(PARSER.parse(normalized).validate());
    if (nextAfter(Instant.EPOCH).equals(Instant.MAX)) {
      throw new IllegalArgumentException("it matches no date");
    }
  }

  @Override
  public Instant nextAfter(Instant time) {
    // The library sees wall-clock times as UTC, which leaves daylight saving to resolve().
    ZonedDateTime wall =
        LocalDateTime.ofInstant(time, zone).truncatedTo(ChronoUnit.MINUTES).atZone(ZoneOffset.UTC);
    for (var next = times.nextExecution(wall);
        next.isPresent();
        next = times.nextExecution(next.get())) {
      Instant start = resolve(next.get().toLocalDateTime());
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
}
