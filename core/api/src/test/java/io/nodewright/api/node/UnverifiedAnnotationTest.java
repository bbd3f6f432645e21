package io.nodewright.api.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.maintenance.Verification;
import io.nodewright.engine.snapshot.Parsed;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class UnverifiedAnnotationTest {

  @Test
  void everyFieldRoundTrips() {
    Instant time = Instant.parse("2030-01-01T10:00:00Z");
    SortedMap<String, Verification> all =
        new TreeMap<>(
            Map.of(
                "gpu",
                    new Verification(
                        List.of("a", "b"),
                        Verification.State.TIMED_OUT,
                        time,
                        "gpus: \"0\"",
                        new Verification.Reboot("boot", time, true),
                        new Verification.PolicySettings(true, true)),
                "all",
                    new Verification(
                        List.of("a"),
                        Verification.State.PASSED,
                        time,
                        "",
                        Verification.Reboot.NONE,
                        new Verification.PolicySettings(false, false))));
    assertEquals(all, UnverifiedAnnotation.read(UnverifiedAnnotation.write(all)).value());
  }

  @Test
  void anUnknownStateCountsAsNotPassed() {
    var read =
        UnverifiedAnnotation.read("{\"gpu\": {\"nodeWrights\": [\"a\"], \"state\": \"Newer\"}}");
    assertTrue(read.value().firstEntry().getValue().awaitedBy("a"));
  }

  @Test
  void unparsableTextIsKeptSoThatAPatchCanReplaceIt() {
    assertEquals(new Parsed<>("gpu", Map.of()), UnverifiedAnnotation.read("gpu"));
  }
}
