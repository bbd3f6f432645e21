package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.status.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Taking over node state that was written by another operator.
class TakeoverTest {
  @ParameterizedTest(name = "with another record {0} at {1}, {2}, on a node that is {3}")
  @CsvSource({
    "p|1.0.1, UPGRADE, IN_PROGRESS, COMPLETE",
    "p|1.0.1, UPGRADE, ERRORING, COMPLETE",
    "p|0.9.0, APPLY, ERRORING, COMPLETE",
    "p|0.9.0, POST_INTERRUPT, COMPLETE, COMPLETE",
    "p|1.0.1, UPGRADE, IN_PROGRESS, PAUSED"
  })
  void aCompletePackageIsNotRunAgain(String other, Stage stage, StageState state, Status status) {
    TestFleet fleet = inherited(status).entry("n1", "nw", other, stage, state).runToCompletion();

    assertEquals(List.of(), fleet.jobNames());
    assertEquals(Status.COMPLETE, fleet.status("n1", "nw"));
    assertEquals(List.of(), fleet.events("ConfigNotKnown"));
  }

  @Test
  void aRevertThatWasStillInProgressRuns() {
    TestFleet fleet =
        inherited(Status.IN_PROGRESS)
            .entry("n1", "nw", "p|1.0.1", Stage.UPGRADE, StageState.IN_PROGRESS)
            .settle();

    assertEquals(List.of("n1"), fleet.nodesWithRunningJobs());
  }

  private static TestFleet inherited(Status status) {
    return new TestFleet()
        .nodes("n1")
        .entry("n1", "nw", "p|1.0.0", Stage.POST_INTERRUPT, StageState.COMPLETE)
        .patch("n1", "nw", new NodeEdit.PutStatus(status))
        .nodeWright(
            aNodeWright("nw").with(aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT)));
  }
}
