package io.nodewright.simulation.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.job.JobViews;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.server.Change;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NamedScenarioTest {
  @ParameterizedTest
  @EnumSource
  @Tag("extended")
  void holdsEveryInvariant(NamedScenario named) {
    run(named.withTiming(0), new RunObserver());
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void holdsEveryInvariantWithOtherTimings(NamedScenario named) {
    for (int seed = 1; seed < 3; seed++) {
      run(named.withTiming(seed), new RunObserver());
    }
  }

  @Test
  void aConfigInterruptRunsOnceOnEachNode() {
    List<String> interrupted = new ArrayList<>();
    run(
        NamedScenario.CONFIG_EDIT_REQUIRES_A_REBOOT.withTiming(0),
        new RunObserver() {
          @Override
          void changed(Change<?> change) {
            if (change.before() == null && change.after() instanceof Job job) {
              JobViews.of(job)
                  .map(JobFacts::key)
                  .filter(key -> key.stage().isInterrupt())
                  .ifPresent(key -> interrupted.add(key.node()));
            }
          }
        });
    assertEquals(List.of("n0", "n1", "n2"), interrupted);
  }

  @Test
  void aStoppedRollbackGetsItsStatusBackWithoutLiftingTheStop() {
    List<Boolean> stoppedWhileLost = new ArrayList<>();
    run(
        NamedScenario.STATUS_LOST_DURING_A_STOPPED_ROLLBACK.withTiming(0),
        new RunObserver() {
          @Override
          void changed(Change<?> change) {
            if (change.before() instanceof NodeWright before
                && change.after() instanceof NodeWright after
                && before.getMetadata().getGeneration() > 1
                && !NodeWrightViews.of(before).status().present()) {
              stoppedWhileLost.add(!NodeWrightViews.of(after).stoppedCompartments().isEmpty());
            }
          }
        });
    assertEquals(List.of(true), stoppedWhileLost, "one write restores the status");
  }

  private static void run(Scenario scenario, RunObserver observer) {
    assertEquals(
        List.of(),
        SeedRun.once(scenario, Safeguards.ALL, observer).violations(),
        "timing " + scenario.seed());
  }
}
