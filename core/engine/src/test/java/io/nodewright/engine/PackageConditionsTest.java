package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackageConditionsTest {
  @Test
  void aPullFailureIsReportedAfterTwoMinutesUntilItEnds() {
    TestFleet fleet =
        new TestFleet()
            .nodes("n1")
            .nodeWright(aNodeWright("nw").with(aPackage("p", "1.0.0")))
            .settle();
    Instant due = fleet.now().plus(Duration.ofMinutes(2));

    fleet.waiting("n1", "p", "ErrImagePull").settle();
    assertEquals(Optional.empty(), fleet.condition("nw", "ImagePullFailed"));
    assertEquals(due, fleet.last().requeueAt());

    fleet.wait(Duration.ofMinutes(2)).settle();
    assertEquals(
        "Package p cannot pull image example/p on n1. Check the image, its version and architectures, and the pull Secrets.",
        fleet.condition("nw", "ImagePullFailed").orElseThrow().message());

    fleet.runToCompletion();
    assertEquals(Optional.empty(), fleet.condition("nw", "ImagePullFailed"));
  }

  @ParameterizedTest
  @CsvSource({"p, DependencyCycle", "absent, DependencyMissing"})
  void anInvalidGraphIsReportedUntilItIsCorrected(String dependency, String reason) {
    TestFleet fleet =
        new TestFleet()
            .nodes("n1")
            .nodeWright(
                aNodeWright("nw").with(aPackage("p", "1.0.0").dependsOn(dependency, "1.0.0")))
            .settle();
    assertEquals(reason, fleet.condition("nw", "DependencyGraphInvalid").orElseThrow().reason());

    fleet.edit("nw", aNodeWright("nw").with(aPackage("p", "1.0.0"))).settle();
    assertEquals(Optional.empty(), fleet.condition("nw", "DependencyGraphInvalid"));
  }
}
