package io.nodewright.engine.drain;

import static io.nodewright.engine.drain.PodBuilder.aPod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.engine.SeededInputs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The next step in draining a node that has no protected pods.
class DrainStepTest {

  private static final Instant NOW = Instant.parse("2026-03-04T10:00:00.500Z");
  private static final Instant START = Instant.parse("2026-03-04T09:59:00Z");
  private static final String BUDGET = "The disruption budget web-pdb needs 3 healthy pods";
  private static final DrainBlocker WEB_BLOCKED =
      new DrainBlocker("default", "web", BlockReason.POD_DISRUPTION_BUDGET, BUDGET);
  private static final DrainBlocker BARE_BLOCKED =
      new DrainBlocker(
          "default", "bare", BlockReason.UNMANAGED_POD, "pod has no managing controller");

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void step(String title, DrainScenario given, DrainStep expected) {
    assertEquals(expected, given.step());
  }

  static Stream<Arguments> rows() {
    return Stream.of(
        arguments("a node with no pod to evict is drained", given(), new DrainStep.Drained()),
        arguments(
            "pods that stay do not count",
            given(
                aPod("a").tolerating("", "Exists", ""),
                aPod("b").ofPackage(),
                aPod("c").daemonSet().terminating()),
            new DrainStep.Drained()),
        arguments(
            "the first reconcile records the start time and evicts",
            given(aPod("web")),
            new DrainStep.Call(
                Instant.parse("2026-03-04T10:00:00Z"),
                refs("web"),
                List.of(),
                List.of(),
                List.of())),
        arguments(
            "an unreadable start time is replaced",
            given(aPod("web")).started("yesterday"),
            new DrainStep.Call(
                Instant.parse("2026-03-04T10:00:00Z"),
                refs("web"),
                List.of(),
                List.of(),
                List.of())),
        arguments(
            "a terminating pod is waited for and not evicted again",
            given(aPod("web").terminating()).started(),
            new DrainStep.Awaits(START, refs("web"))),
        arguments(
            "with disableEviction pods are deleted",
            given(aPod("web")).started().deleting(),
            new DrainStep.Call(START, List.of(), refs("web"), List.of(), List.of())),
        arguments(
            "without force, a pod with no controller blocks the drain and nothing is evicted",
            given(aPod("web"), aPod("bare").bare()).started().withoutForce(),
            new DrainStep.Held(START, List.of(BARE_BLOCKED))),
        arguments(
            "after a denied eviction the pod backs off for 5 seconds",
            given(aPod("web")).started().refused("web", "nw", -3),
            new DrainStep.Pauses(START, List.of(WEB_BLOCKED), NOW.plusSeconds(2))),
        arguments(
            "one pod's back-off does not delay another",
            given(aPod("other"), aPod("web")).started().refused("web", "nw", -3),
            new DrainStep.Call(START, refs("other"), List.of(), List.of(), List.of(WEB_BLOCKED))),
        arguments(
            "after 5 seconds the eviction is retried, and the blocker stays recorded meanwhile",
            given(aPod("web")).started().refused("web", "nw", -5),
            new DrainStep.Call(START, refs("web"), List.of(), List.of(), List.of(WEB_BLOCKED))),
        arguments(
            "the node is drained as soon as the blocking pod is gone",
            given().started().recorded(WEB_BLOCKED).refused("web", "nw", -5),
            new DrainStep.Drained()),
        arguments(
            "the remaining pods are evicted as soon as the blocking pod is gone",
            given(aPod("late")).started().recorded(WEB_BLOCKED).refused("web", "nw", -5),
            new DrainStep.Call(START, refs("late"), List.of(), List.of(), List.of())),
        arguments(
            "another NodeWright's denied eviction does not delay this one's first attempt",
            given(aPod("web")).started().refused("web", "nw2", -5),
            new DrainStep.Call(START, refs("web"), List.of(), List.of(), List.of())),
        arguments(
            "after an operator restart the eviction is retried immediately",
            given(aPod("web")).started().recorded(WEB_BLOCKED),
            new DrainStep.Call(START, refs("web"), List.of(), List.of(), List.of(WEB_BLOCKED))),
        arguments(
            "with a recorded blocker, another NodeWright's denied eviction also causes a back-off",
            given(aPod("web")).started().recorded(WEB_BLOCKED).refused("web", "nw2", -1),
            new DrainStep.Pauses(START, List.of(WEB_BLOCKED), NOW.plusSeconds(4))),
        arguments(
            "a terminating pod is no longer a blocker",
            given(aPod("web").terminating()).started().refused("web", "nw", -5),
            new DrainStep.Awaits(START, refs("web"))),
        arguments(
            "nothing is evicted after the timeout",
            given(aPod("web"), aPod("gone").terminating()).started().timeout(60),
            new DrainStep.TimedOut(START, refs("gone", "web"), List.of())),
        arguments(
            "the timeout takes precedence over the back-off",
            given(aPod("web")).started().timeout(60).refused("web", "nw", -5),
            new DrainStep.TimedOut(START, refs("web"), List.of(WEB_BLOCKED))),
        arguments(
            "a pod with no controller is reported as a blocker at the timeout",
            given(aPod("bare").bare()).started().withoutForce().timeout(60),
            new DrainStep.TimedOut(START, refs("bare"), List.of(BARE_BLOCKED))),
        arguments(
            "a node without pods is drained even after the timeout",
            given().started().timeout(60),
            new DrainStep.Drained()),
        arguments(
            "raising the timeout lets the drain continue",
            given(aPod("web")).started().timeout(90),
            new DrainStep.Call(START, refs("web"), List.of(), List.of(), List.of())),
        arguments(
            "without a timeout a stuck pod is waited for",
            given(aPod("web").terminating()).started("2026-01-01T00:00:00Z"),
            new DrainStep.Awaits(Instant.parse("2026-01-01T00:00:00Z"), refs("web"))));
  }

  @Test
  void aTerminatingPodIsAwaitedAndNeverEvictedAgain() {
    SeededInputs.check(
        1000,
        seeded -> {
          int terminating = seeded.between(0, 4);
          int running = seeded.between(0, 4);
          List<PodBuilder> pods = new ArrayList<>();
          for (int i = 0; i < terminating; i++) {
            pods.add(aPod("going-" + i).terminating());
          }
          for (int i = 0; i < running; i++) {
            pods.add(aPod("there-" + i));
          }
          DrainStep step = given(pods.toArray(PodBuilder[]::new)).step();
          assertEquals(terminating + running == 0, step instanceof DrainStep.Drained);
          if (step instanceof DrainStep.Call call) {
            assertEquals(running, call.evict().size());
            assertFalse(call.evict().stream().anyMatch(pod -> pod.name().startsWith("going")));
          }
        });
  }

  @Test
  void nothingIsDisruptedOnANodeThatCannotProceed() {
    SeededInputs.check(
        1000,
        seeded -> {
          int running = seeded.between(0, 4);
          boolean timedOut = seeded.random().nextBoolean();
          List<PodBuilder> pods = new ArrayList<>();
          pods.add(aPod("bare").bare());
          for (int i = 0; i < running; i++) {
            pods.add(aPod("there-" + i));
          }
          DrainScenario given = given(pods.toArray(PodBuilder[]::new)).started().withoutForce();
          DrainStep step = timedOut ? given.timeout(1).step() : given.step();
          assertEquals(timedOut ? DrainStep.TimedOut.class : DrainStep.Held.class, step.getClass());
        });
  }

  private static List<PodRef> refs(String... names) {
    return Stream.of(names).map(name -> aPod(name).build().ref()).toList();
  }

  private static DrainScenario given(PodBuilder... pods) {
    return new DrainScenario(Stream.of(pods).map(PodBuilder::build).toList());
  }

  /// The inputs of a drain by the NodeWright `nw`. By default it has not started and uses the
  /// default settings.
  static final class DrainScenario {
    private final List<PodView> pods;
    private final List<DrainBlocker> recorded = new ArrayList<>();
    private final List<Refused> refused = new ArrayList<>();
    private String start = "";
    private DrainSettings settings = DrainSettings.DEFAULTS;

    DrainScenario(List<PodView> pods) {
      this.pods = pods;
    }

    DrainScenario started() {
      return started(DrainStart.write(START));
    }

    DrainScenario started(String text) {
      start = text;
      return this;
    }

    DrainScenario recorded(DrainBlocker blocker) {
      recorded.add(blocker);
      return this;
    }

    DrainScenario refused(String pod, String nodeWright, int secondsFromNow) {
      refused.add(
          new Refused(refs(pod).getFirst(), nodeWright, BUDGET, NOW.plusSeconds(secondsFromNow)));
      return this;
    }

    DrainScenario withoutForce() {
      settings =
          new DrainSettings(false, true, false, true, settings.timeout(), settings.gracePeriod());
      return this;
    }

    DrainScenario deleting() {
      settings =
          new DrainSettings(true, true, true, true, settings.timeout(), settings.gracePeriod());
      return this;
    }

    DrainScenario timeout(int seconds) {
      settings =
          new DrainSettings(
              settings.disableEviction(),
              settings.deleteEmptyDirData(),
              settings.force(),
              settings.ignoreDaemonSets(),
              Duration.ofSeconds(seconds),
              settings.gracePeriod());
      return this;
    }

    DrainStep step() {
      return DrainStep.of(new DrainStep.Facts(pods, start, recorded, refused), "nw", settings, NOW);
    }
  }
}
