package io.nodewright.systemtest.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.sandbox.process.SourceCheckout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Evaluates each copy of the recommended health check with promtool. Time 0 is a start of
/// Prometheus without its data.
@Tag("extended")
class DocumentedAlertCheckTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/reference/health-checks.md",
        "docs/guides/maintenance-policy.md",
        "samples/resources/maintenance-policy.yaml"
      })
  void failsClosedAfterARestart(String page, @TempDir Path folder) throws IOException {
    Matcher query =
        Pattern.compile("ALERTS\\{severity[^'\\n]*(\\n +or .*)?")
            .matcher(Files.readString(SourceCheckout.root().resolve(page)));
    assertTrue(query.find(), page);
    Files.writeString(
        folder.resolve("rules.yaml"),
        """
        groups:
          - name: test
            rules:
              - {alert: Watchdog, expr: evaluating}
              - {alert: GpuMissing, expr: missing > 0, for: 15m, labels: {severity: critical}}
        """);
    Path test =
        Files.writeString(
            folder.resolve("test.yaml"),
            """
        rule_files: [rules.yaml]
        tests:
          - interval: 1m
            input_series:
              - {series: evaluating, values: _ 1+0x40}
              - {series: missing, values: _ _ _ 1+0x20 0+0x20}
            promql_expr_test:
              # No rule has run; the exporter is not scraped yet; pending; firing; resolved.
              - {expr: &check 'group(%s)', eval_time: 0m, exp_samples: &fails [{labels: '{}', value: 1}]}
              - {expr: *check, eval_time: 2m, exp_samples: *fails}
              - {expr: *check, eval_time: 10m, exp_samples: *fails}
              - {expr: *check, eval_time: 20m, exp_samples: *fails}
              - {expr: *check, eval_time: 30m, exp_samples: []}
        """
                .formatted(query.group().replace('\n', ' ')));

    Promtool.Result result = new Promtool().testRules(test);

    assertEquals(0, result.status(), result::output);
  }
}
