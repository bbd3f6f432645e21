package io.nodewright.operator;

import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.operator.settings.OperatorSettings;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.zone.ZoneRulesProvider;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs the operator, Java and time zone data versions. Maintenance windows depend on the time zone
/// data.
final class RuntimeVersionLogger {
  private static final Logger LOG = LoggerFactory.getLogger(RuntimeVersionLogger.class);

  /// Java is updated quarterly, so a runtime older than this has missed two updates.
  private static final Period MAX_AGE = Period.ofMonths(6);

  private RuntimeVersionLogger() {}

  static void log() {
    String zones = ZoneRulesProvider.getVersions("UTC").lastKey();
    LOG.atInfo()
        .addKeyValue("version", OperatorSettings.VERSION)
        .addKeyValue("apiLevel", EngineSettings.API_LEVEL)
        .addKeyValue("java", Runtime.version())
        .addKeyValue("tzdata", zones)
        .log("starting NodeWright");
    warning(
            LocalDate.parse(System.getProperty("java.version.date")),
            zones,
            LocalDate.now(ZoneOffset.UTC))
        .ifPresent(LOG::warn);
  }

  static Optional<String> warning(LocalDate released, String zones, LocalDate today) {
    return released.plus(MAX_AGE).isBefore(today)
        ? Optional.of(
            "the Java runtime is from %s, with time zone data %s; it lacks later security fixes, and maintenance windows may be wrong in zones whose rules have changed; use a newer image"
                .formatted(released, zones))
        : Optional.empty();
  }
}
