package io.nodewright.simulation.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.scenario.InterruptRemedy;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.SharedInterruptGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("extended")
class InterruptRemedyScenariosTest {

  /// After the interrupt has failed permanently, and long before its Job expires.
  private static final Duration REMEDY_AT = Duration.ofSeconds(70);

  static Stream<Arguments> cases() {
    return Stream.of(InterruptRemedy.values())
        .flatMap(
            remedy ->
                Stream.of(
                        SharedInterruptGenerator.PACKAGES.getFirst(),
                        SharedInterruptGenerator.PACKAGES.getLast())
                    .map(culprit -> Arguments.of(remedy, culprit)));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void theHostIsInterruptedOnceAfterTheRemedy(InterruptRemedy remedy, String culprit) {
    Scenario scenario =
        SharedInterruptGenerator.extend(
            ScenarioBuilder.nodes(1).build(0), culprit, remedy, REMEDY_AT);
    List<String> interrupts = new ArrayList<>();
    RunObserver hosts =
        new RunObserver() {
          @Override
          void ran(Instant at, String node, Host.Milestone milestone, Host.StageRun run) {
            if (run.stage() == Stage.INTERRUPT) {
              interrupts.add(milestone.name());
            }
          }

          @Override
          void action(Instant at, Disturbance.TimedAction act, boolean done) {
            assertTrue(done, act + " was rejected");
          }

          @Override
          void faultsEnded(Instant at) {
            interrupts.add("calm");
          }
        };

    assertEquals(List.of(), SeedRun.once(scenario, Safeguards.ALL, hosts).violations());
    assertEquals(
        List.of("BEGAN", "BEGAN", "BEGAN", "WORKED", "calm"),
        interrupts,
        "two failed runs, then one that succeeds before the fault ends");
  }
}
