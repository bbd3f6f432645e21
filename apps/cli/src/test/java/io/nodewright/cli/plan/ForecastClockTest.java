package io.nodewright.cli.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How long a forecast waits for maintenance windows.
class ForecastClockTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a distant window beside an hourly one for other nodes | windows: [{schedule: 5 4 1 12 *, duration: 4h}]  | z9 | 3
          a distant window that overlaps an hourly one          | windows: [{schedule: 5 4 1 12 *, duration: 4h}]  | z0 | 3
          a long soak beside an hourly window                   | maxUnavailable: 1, soak: 720h                    | z0 | 3
          windows that never overlap                            | windows: [{schedule: 5 4 1 * *, duration: 10m}] | z0 | 2
          """)
  void waitsUntilEveryPolicyOfANodeIsOpen(
      String title, String policy, String hourlyZone, int finished) {
    ClusterModel cluster = ForecastTest.cluster(policy, 3, _ -> List.of());
    String hourly =
        """
        metadata: {name: hourly}
        spec: {nodeSelector: {matchLabels: {zone: %s}}, windows: [{schedule: 45 * * * *, duration: 15m}]}
        """
            .formatted(hourlyZone);
    cluster
        .maintenance()
        .apply(MaintenancePolicies.view(ForecastTest.parse(hourly, MaintenancePolicy.class)));
    ForecastTest.change(cluster, "tune", "interruptionBudget: {count: 1}", "install");

    Forecast.Result result = new Forecast(cluster, Instant.parse("2030-01-01T00:00:00Z")).run();

    assertEquals(finished, result.rollouts().getFirst().interruptedNodes().count(), title);
    assertEquals(finished == 3 ? Set.of() : Set.of("tune"), result.unfinished());
    assertEquals(finished == 3 ? Set.of() : Set.of(List.of("all", "hourly")), result.neverOpen());
  }
}
