package io.nodewright.engine;

import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.RolloutSettings;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.Refusal;
import io.nodewright.engine.status.Status;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RevisionHistoryTest extends RevisionFixture {
  private List<NodeRun> runs(String node) {
    return fleet.view(node).record("nw").rollout().value().history().runs();
  }

  @Test
  void onlyAChangeToThePackagesIsARevision() {
    install(spec(app("1.0.0")));
    edit(spec(app("1.0.0")).priority(5));
    edit(spec(app("2.0.0")));
    edit(spec(app("3.0.0")));
    assertEquals(List.of("1 Complete", "2 Superseded", "3 Progressing"), revisions());
    assertEquals(
        List.of(1),
        fleet.revisions().values().stream()
            .filter(each -> each.number() == 2)
            .map(each -> each.state().nodes())
            .toList());
  }

  @Test
  void aRevisionIsStoredAsCompleteBeforeTheStatusSaysReady() {
    fleet.nodeWright(spec(app("1.0.0"))).runToCompletion();
    List<Action> last =
        fleet.allActions().stream()
            .filter(
                each ->
                    each instanceof Action.UpdateRevision
                        || (each instanceof Action.WriteStatus write
                            && write.status().status() == Status.COMPLETE))
            .toList();
    assertInstanceOf(Action.UpdateRevision.class, last.getFirst());
  }

  @Test
  void pruningKeepsTheRollbackTargetAndWhatANodeStillRuns() {
    install(spec(app("1.0.0")));
    fleet.ignore("n4", true);
    for (int major = 2; major <= 5; major++) {
      edit(spec(app(major + ".0.0")).historyLimit(1)).runToCompletion();
    }
    assertEquals(List.of("1 Complete", "4 Complete", "5 Complete"), revisions());
  }

  @Test
  void revisionsWithoutAnOwnerAreAdopted() {
    install(spec(app("1.0.0")));
    fleet.revisions().replaceAll((_, each) -> each.toBuilder().ownerUid("").build());
    assertEquals(
        List.of("uid-nw"),
        fleet.settle().revisions().values().stream().map(RevisionView::ownerUid).toList());
  }

  @Test
  void aRejectedRevisionDoesNotHoldTheRollout() {
    fleet
        .refuse(RevisionView.refusalKey("nw"), Refusal.Kind.REJECTED, "quota")
        .nodeWright(spec(app("1.0.0")))
        .settle();
    assertEquals(List.of(), revisions());
    assertEquals("apply", fleet.running("n1", "app"));
  }

  @Test
  void aNodeRecordsWhatRanAndHowLongItTook() {
    fleet.pods().add(aPod("web").on("n1")).guardedBy("web", "budget");
    fleet.nodeWright(spec(app("1.0.0"))).settle().wait(Duration.ofMinutes(3)).pods().gone("web");
    for (int minutes : List.of(1, 1, 5, 2)) {
      fleet.settle().wait(Duration.ofMinutes(minutes)).complete("n1", "app");
    }
    fleet.settle();
    NodeRun run = runs("n1").getFirst();
    assertEquals(NodeRun.Result.COMPLETE, run.result());
    assertEquals(
        List.of(3L, 4L, 5L),
        Stream.of(run.drain(), run.stages(), run.interrupt()).map(Duration::toMinutes).toList());
    assertEquals(
        List.of(Stage.APPLY, Stage.CONFIG, Stage.INTERRUPT, Stage.POST_INTERRUPT),
        run.packages().getFirst().stages());
  }

  @Test
  void aRunThatIsRevertedDuringItsDrainIsNotComplete() {
    install(spec(app("1.0.0")));
    fleet.pods().add(aPod("web").on("n1")).guardedBy("web", "budget");
    edit(spec(app("2.0.0")));
    edit(spec(app("1.0.0"))).runToCompletion();
    assertEquals(
        List.of(NodeRun.Result.COMPLETE, NodeRun.Result.SUPERSEDED),
        runs("n1").stream().map(NodeRun::result).toList());
    assertEquals(
        List.of(0),
        fleet.revisions().values().stream()
            .filter(each -> each.number() == 2)
            .map(each -> each.state().nodes())
            .toList());
  }

  @Test
  void aStageThatWasStillRetryingWhenTheRollbackBeganHasFailed() {
    install(spec(app("1.0.0")));
    edit(
        spec(app("2.0.0"))
            .budget(new Budget.Count(3))
            .onFailure(RolloutSettings.OnFailure.ROLLBACK));
    fleet.failAttempt("n2", "app").settle();
    fail("n1");
    assertEquals(
        List.of(true, true, false),
        Stream.of("n1", "n2", "n3").map(node -> runs(node).get(1).failing()).toList());
  }

  @Test
  void aNodesHistoryIsBounded() {
    install(spec(app("1.0.0")));
    for (int major = 2; major <= 13; major++) {
      edit(spec(app(major + ".0.0"))).runToCompletion();
    }
    assertEquals(9, runs("n1").size());
    assertEquals("13.0.0", runs("n1").getLast().packages().getFirst().ref().version());
    assertEquals(10, revisions().size());
  }
}
