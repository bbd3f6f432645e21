package io.nodewright.operator.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.InterruptRun;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobFactsBuilder;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.revision.NodeHistory;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// The duration histograms. Each test reports its decision twice, as happens after a failed write,
/// to check that no duration is counted twice.
class DurationMetricsTest {
  private static final Instant START = Instant.parse("2026-03-04T10:00:00Z");
  private static final String STAGES = "nodewright_stage_duration_seconds_sum";

  private final AtomicBoolean exists = new AtomicBoolean(true);
  private final OperatorMetrics metrics =
      new OperatorMetrics(false, () -> true, _ -> exists.get(), "lease", new RequestCounter());

  @Test
  void successfulStagesAndRebootsCountOnceAndWithoutPauses() {
    InterruptRun reboot =
        new InterruptRun(new Interrupt.Of(Interrupt.Type.REBOOT, List.of()), "", "");
    Scrape scrape =
        decide(
            List.of(),
            job(Stage.APPLY, 100).activeSince(START.plusSeconds(60)).build(),
            job(Stage.CONFIG, 5)
                .phase(new JobPhase.Failed("BackoffLimitExceeded", "", START))
                .build(),
            job(Stage.UPGRADE, 5).processed(true).build(),
            job(Stage.INTERRUPT, 300).run(reboot).build());

    assertEquals(40, scrape.value(STAGES, "nodewright_name=tuning", "package_name=a"));
    assertEquals(Set.of("apply"), scrape.values(STAGES, "stage"));
    assertEquals(300, scrape.value("nodewright_reboot_duration_seconds_sum"));
  }

  @Test
  void aDrainCountsOnce() {
    NodeView node =
        new NodeView(
            "n1",
            "uid",
            "1",
            ByName.empty(),
            List.of(),
            true,
            false,
            "",
            ByName.empty(),
            ByName.empty());
    NodeRun run =
        NodeRun.starting("revision", START).toBuilder().drain(Duration.ofSeconds(90)).build();
    NodeEdit edit =
        new NodeEdit.PutRolloutRecord(RolloutRecord.NONE.withHistory(NodeHistory.NONE.plus(run)));

    Scrape scrape = decide(List.of(new Action.PatchNode(node, "tuning", List.of(edit))));

    assertEquals(90, scrape.value("nodewright_drain_duration_seconds_sum"));
  }

  @Test
  void theSeriesGoWithTheirNodeWright() {
    assertEquals(5, decide(List.of(), job(Stage.APPLY, 5).build()).value(STAGES));
    exists.set(false);
    assertEquals(Set.of(), Scrape.of(metrics).metrics("nodewright_"));
  }

  private static JobFactsBuilder job(Stage stage, int seconds) {
    return JobFacts.builder(
            new JobKey("tuning", new PackageRef("a", "1.0.0"), stage, "n1"),
            "job",
            stage.word(),
            START)
        .phase(new JobPhase.Complete(START.plusSeconds(seconds)));
  }

  private Scrape decide(List<Action> actions, JobFacts... jobs) {
    ReconcileFixture reconcile = ReconcileFixture.aNodeWright();
    for (int i = 0; i < 2; i++) {
      metrics.decided(
          reconcile.fleet().toBuilder().jobs(new TreeMap<>(Map.of("n1", List.of(jobs)))).build(),
          reconcile.decision().toBuilder()
              .nodes(List.of(new NodeActions("n1", true, actions)))
              .build());
    }
    return Scrape.of(metrics);
  }
}
