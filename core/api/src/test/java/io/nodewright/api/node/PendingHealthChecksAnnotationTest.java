package io.nodewright.api.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.maintenance.HealthVerification;
import io.nodewright.engine.snapshot.ParsedAnnotation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PendingHealthChecksAnnotationTest {

  @Test
  void everyFieldRoundTrips() {
    Instant time = Instant.parse("2030-01-01T10:00:00Z");
    SortedMap<String, HealthVerification> all =
        new TreeMap<>(
            Map.of(
                "gpu",
                    new HealthVerification(
                        List.of("a", "b"),
                        HealthVerification.State.TIMED_OUT,
                        time,
                        "gpus: \"0\"",
                        new HealthVerification.Reboot("boot", time, true),
                        new HealthVerification.PolicySettings(true, true, true),
                        List.of("c")),
                "all",
                    new HealthVerification(
                        List.of("a"),
                        HealthVerification.State.PASSED,
                        time,
                        "",
                        HealthVerification.Reboot.NONE,
                        new HealthVerification.PolicySettings(false, false))));
    assertEquals(
        all, PendingHealthChecksAnnotation.read(PendingHealthChecksAnnotation.write(all)).value());
  }

  @Test
  void anUnknownStateCountsAsNotPassed() {
    var read =
        PendingHealthChecksAnnotation.read(
            "{\"gpu\": {\"nodeWrights\": [\"a\"], \"state\": \"Newer\"}}");
    assertTrue(read.value().firstEntry().getValue().awaitedBy("a"));
  }

  @Test
  void unparsableTextIsKeptSoThatAPatchCanReplaceIt() {
    assertEquals(
        new ParsedAnnotation<>("gpu", Map.of()), PendingHealthChecksAnnotation.read("gpu"));
  }
}
