package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Attempt.ContainerState;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.Stage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which Jobs another agent image replaces.
class AgentChangeTest extends InspectionFixture {
  private static final String LIBRARY = "nodewright.internal/host";

  @ParameterizedTest(name = "{0}: replaced is {3}")
  @CsvSource({
    "a step runs, example/app, 0 Completed; Running, false",
    "the agent is being pulled, example/app, 0 Completed; PodInitializing, false",
    "the agent cannot be pulled, example/app, 0 Completed; ErrImagePull, true",
    "its container cannot be created, example/app, 0 Completed; CreateContainerError, true",
    "the check cannot be pulled, example/app, 0 Completed; 0 Completed; ImagePullBackOff, true",
    "the package cannot be pulled, example/app, ImagePullBackOff; PodInitializing, false",
    "a library package cannot be pulled, " + LIBRARY + ", ImagePullBackOff; PodInitializing, true"
  })
  void aPendingPod(String title, String image, String containers, boolean replaced) {
    start(app().image(image));
    addPod(Attempt.Phase.PENDING, containers);

    assertEquals(replaced, upgradeReplacesTheJob(), title);
  }

  @ParameterizedTest(name = "{0}: retried is {3}")
  @CsvSource({
    "a step failed, example/app, 0 Completed; 1 Error message, false",
    "a step lacked a command, example/app, 0 Completed; 127 Error message, false",
    "a step was killed, example/app, 0 Completed; 137 OOMKilled, false",
    "the host went down, example/app, 0 Completed; 255 Unknown, false",
    "the agent is missing, example/app, 0 Completed; 128 StartError message, true",
    "the agent is for another architecture, example/app, 0 Completed; 255 Error, true",
    "the package has no shell, example/app, 128 StartError message, false",
    "a library step failed, " + LIBRARY + ", 0 Completed; 1 Error message, false",
    "a library package did not fit on the disk, " + LIBRARY + ", 1 Error, false",
    "the agent lacks the library package, " + LIBRARY + ", 1 Error message, true"
  })
  void aFailedStage(String title, String image, String containers, boolean retried) {
    start(app().image(image));
    addPod(Attempt.Phase.FAILED, containers);
    fleet.failJob("n1", "app", "BackoffLimitExceeded").settle();

    assertEquals(retried, upgradeReplacesTheJob(), title);
  }

  @Test
  void aStageBetweenRetriesKeepsItsCount() {
    start(app());
    fleet.failAttempt("n1", "app").failAttempt("n1", "app").settle();

    assertFalse(upgradeReplacesTheJob());
    assertEquals(2, fleet.restarts("n1", "nw", "app|1.0.0"));
  }

  @Test
  void aRetryThatCannotPullTheOldAgentGetsTheNewOne() {
    start(app());
    fleet.failAttempt("n1", "app").settle();
    assertFalse(upgradeReplacesTheJob());

    addPod(Attempt.Phase.PENDING, "0 Completed; ImagePullBackOff");

    assertEquals("example/agent:8.0.0", job().template().agentImage());
  }

  /// The Job controller deletes the pod of a failed interrupt.
  @ParameterizedTest(name = "{0}, then {1}: retried is {2}")
  @CsvSource({
    "1 Error message, CrashLoopBackOff, false",
    "ImagePullBackOff, Running, false",
    "ErrImagePull, ImagePullBackOff, true",
    "128 StartError message, CrashLoopBackOff, true"
  })
  void aFailedInterrupt(String first, String then, boolean retried) {
    startInterrupt(app());
    fleet.interruptPod("n1", "app", 0, state(first), "").settle();
    fleet.interruptPod("n1", "app", 1, state(then), "").settle();
    fleet.loseAttempts("n1", "app").failJob("n1", "app", "DeadlineExceeded").settle();
    fleet.restartOperator();

    assertEquals(retried, upgradeReplacesTheJob());
  }

  @Test
  void anInterruptBetweenRestartsKeepsItsJob() {
    startInterrupt(app());
    fleet.interruptPod("n1", "app", 2, state("CrashLoopBackOff"), "no such unit").settle();

    assertFalse(upgradeReplacesTheJob());
  }

  @ParameterizedTest(name = "from [{0}] to [{1}]")
  @CsvSource({"'', own:1", "own:1, own:2", "own:1, ''"})
  void anEditOfTheOverrideRetries(String before, String after) {
    start(app().agentImage(before));
    fleet.failAttempt("n1", "app").failJob("n1", "app", "BackoffLimitExceeded").settle();
    assertFalse(upgradeReplacesTheJob());
    String failed = job().uid();

    fleet.edit("nw", spec(app().agentImage(after))).settle();

    assertTrue(gone(failed));
  }

  private static Fixtures.PackageBuilder app() {
    return aPackage("app", "1.0.0");
  }

  private void start(Fixtures.PackageBuilder app) {
    fleet.nodeWright(spec(app)).settle();
  }

  private void startInterrupt(Fixtures.PackageBuilder app) {
    start(app.interrupt(Interrupt.Type.REBOOT));
    fleet.complete("n1", "app").settle().complete("n1", "app").settle();
    assertEquals(Stage.INTERRUPT, job().key().stage());
  }

  private JobFacts job() {
    return fleet.jobs().stream()
        .filter(job -> job.key().node().equals("n1") && !(job.phase() instanceof JobPhase.Complete))
        .findFirst()
        .orElseThrow();
  }

  private boolean upgradeReplacesTheJob() {
    String before = job().uid();
    fleet.settings(Fixtures.settings().toBuilder().agentImage("example/agent:8.0.0").build());
    fleet.settle();
    return gone(before);
  }

  private boolean gone(String uid) {
    return fleet.jobs().stream().noneMatch(job -> job.uid().equals(uid));
  }

  /// @param states one [#state] for each init container, separated by semicolons
  private void addPod(Attempt.Phase phase, String states) {
    List<Attempt.Container> containers = new ArrayList<>();
    for (String each : states.split("; ", -1)) {
      String name = job().template().initContainers().get(containers.size());
      containers.add(new Attempt.Container(name, "mirror.test/image", 0, state(each)));
    }
    List<Attempt> pods = new ArrayList<>(job().attempts());
    pods.add(new Attempt("pod", "uid", fleet.now(), phase, false, false, "", "", containers));
    fleet.updateJob("n1", "app", job -> job.withAttempts(pods)).settle();
  }

  /// Parses `Running`, a waiting reason, or `EXIT-CODE REASON [MESSAGE]`.
  private ContainerState state(String text) {
    String[] words = text.split(" ", -1);
    if (words.length == 1) {
      return text.equals("Running")
          ? new ContainerState.Running()
          : new ContainerState.Waiting(text, "");
    }
    return new ContainerState.Terminated(
        Integer.parseInt(words[0]), words[1], words.length > 2 ? words[2] : "", fleet.now());
  }
}
