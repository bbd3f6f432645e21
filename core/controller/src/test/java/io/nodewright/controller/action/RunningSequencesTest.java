package io.nodewright.controller.action;

import static io.nodewright.controller.action.TestActions.aDecision;
import static io.nodewright.controller.action.TestActions.aNodeWright;
import static io.nodewright.controller.action.TestActions.aSequence;
import static io.nodewright.controller.action.TestActions.anAction;
import static io.nodewright.controller.action.TestActions.anOwnDecision;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.resource.Statuses;
import io.nodewright.api.seen.Enqueuer;
import io.nodewright.api.v1alpha1.NodeWrightStatus;
import io.nodewright.controller.TestSchedulers;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.engine.action.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which reconciles and nodes have to wait for an action sequence that is in flight.
class RunningSequencesTest {

  private final FakeActionExecutor cluster = new FakeActionExecutor();
  private final List<Runnable> tasks = new ArrayList<>();
  private final List<String> enqueued = new ArrayList<>();
  private final Scheduler scheduler = TestSchedulers.manual((_, task) -> tasks.add(task), () -> 0);
  private final ActionRunner runner =
      new ActionRunner(
          cluster,
          scheduler,
          new Enqueuer() {
            @Override
            public void enqueue(String nodeWright) {
              enqueued.add(nodeWright);
            }

            @Override
            public void enqueueAll() {
              enqueued.add("all");
            }
          },
          e -> fail(e));

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStatusWriteBlocksReconcilesOnlyIfItAdmitsNodes(boolean admits) {
    Map<String, String> members = admits ? Map.of("n1", "2026-03-04T10:00:00Z") : Map.of();
    var status =
        new NodeWrightStatus(
            "erroring",
            null,
            Map.of("n1", "erroring"),
            null,
            1,
            "0/1",
            "",
            null,
            members,
            null,
            null,
            null,
            null,
            null);

    runner.startOwn(
        anOwnDecision(new Action.WriteStatus(aNodeWright(), Statuses.read(status), true)));

    assertEquals(admits, runner.blocksReconcile("tuning"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSequenceThatChangesNothingWakesAllIfAReconcileSkippedItsNode(boolean skipped) {
    cluster.answers("no-op", () -> Outcome.UNCHANGED);
    runner.startNodes(aDecision(aSequence("n1", anAction("no-op"))));
    if (skipped) {
      assertEquals(Set.of("n1"), runner.busyNodes().keySet());
    }

    while (!tasks.isEmpty()) {
      tasks.removeFirst().run();
    }

    assertEquals(skipped ? List.of("all") : List.of(), enqueued);
  }

  @ParameterizedTest
  @CsvSource({"403, false", "0, true"})
  void aFailingNodeHoldsBackOthersOnlyIfLoadMayBeTheCause(int code, boolean counts) {
    cluster.answers(
        "denied",
        () -> {
          throw new KubernetesClientException("denied", code, null);
        });
    runner.startNodes(aDecision(aSequence("n1", anAction("denied"))));
    tasks.removeFirst().run();

    runner.startNodes(
        aDecision(aSequence("n1", anAction("denied")), aSequence("n2", anAction("fine"))));

    assertEquals(counts ? Set.of("n1", "n2") : Set.of("n2"), runner.writingNodes("tuning"));
  }
}
