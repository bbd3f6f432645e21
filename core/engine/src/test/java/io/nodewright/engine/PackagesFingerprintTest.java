package io.nodewright.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.Interrupt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PackagesFingerprintTest extends InspectionFixture {
  /// The expected value was computed by the jars of release 19182c89.
  @Test
  void theHashInNodeMetadataNeverChanges() {
    fleet
        .nodeWright(
            spec(
                Fixtures.aPackage("app", "1.0.0")
                    .agentImage("own:1")
                    .interrupt(Interrupt.Type.REBOOT)))
        .settle();

    assertEquals(
        "a0416fb81dc8a976",
        fleet.allActions().stream()
            .flatMap(
                action ->
                    action instanceof Action.WriteNodeMetadata(_, _, String hash)
                        ? Stream.of(hash)
                        : Stream.empty())
            .findFirst()
            .orElseThrow());
  }
}
