package io.nodewright.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests how Jobs are assigned to rollouts. In each test, the node `n0` has already started version
/// 1.0.0 as the first node of the rollout (order 0).
class PackageRolloutsTest {

  private final PackageRollouts rollouts = new PackageRollouts();
  private Instant now = Instant.EPOCH;

  @BeforeEach
  void started() {
    assertEquals(Optional.empty(), rollouts.installs(job("n0", "1.0.0", 0)));
  }

  @Test
  void aSecondNodeWithZeroIsReported() {
    assertEquals(Optional.of("n0"), rollouts.installs(job("n1", "1.0.0", 0)));
  }

  @Test
  void aSecondZeroInALaterStageIsReported() {
    rollouts.installs(job("n1", "1.0.0", 1));

    assertEquals(Optional.of("n0"), rollouts.continues(job("n1", "1.0.0", 0)));
  }

  @Test
  void theFirstNodeKeepsZeroInARerun() {
    assertEquals(Optional.empty(), rollouts.installs(job("n0", "1.0.0", 0)));
  }

  @Test
  void anotherVersionNeedsItsOwnZero() {
    rollouts.installs(job("n1", "2.0.0", 1));
    assertTrue(rollouts.waitingForZero().isPresent());

    assertEquals(Optional.empty(), rollouts.installs(job("n0", "2.0.0", 0)));
    assertTrue(rollouts.waitingForZero().isEmpty());
  }

  @Test
  void theSameVersionNeedsANewZeroAfterAReset() {
    rollouts.reset(now);

    rollouts.installs(job("n0", "1.0.0", 3));

    assertTrue(rollouts.waitingForZero().isPresent());
  }

  @Test
  void aPossibleRestartAllowsOneMoreZero() {
    rollouts.mayRestart(now);

    assertEquals(Optional.empty(), rollouts.installs(job("n1", "1.0.0", 0)));
    assertEquals(Optional.of("n1"), rollouts.installs(job("n2", "1.0.0", 0)));
  }

  private PackageRollouts.JobStart job(String node, String version, int order) {
    now = now.plusSeconds(10);
    return new PackageRollouts.JobStart(node, version, order, now, now.minusSeconds(1));
  }
}
