package io.nodewright.cli;

import static io.nodewright.cli.LogsTest.BUSY;
import static io.nodewright.cli.LogsTest.DONE;
import static io.nodewright.cli.LogsTest.ENDED;
import static io.nodewright.cli.LogsTest.INITIALIZING;
import static io.nodewright.cli.LogsTest.JOBS;
import static io.nodewright.cli.LogsTest.PODS;
import static io.nodewright.cli.LogsTest.RUNNING;
import static io.nodewright.cli.LogsTest.items;
import static io.nodewright.cli.LogsTest.log;
import static io.nodewright.cli.LogsTest.pod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Long-running commands while the API server fails.
@Tag("extended")
class OutageTest {
  private static final String NODEWRIGHTS = "GET /apis/nodewright.nvidia.com/v1alpha1/nodewrights";
  private static final String TUNE = NODEWRIGHTS + "/tune";
  private static final String NODES = "GET /api/v1/nodes";
  private static final String FOLLOW = "package logs grub --nodewright tune -f";

  private final FakeApiServer cluster = new FakeApiServer("nodewright.nvidia.com");

  OutageTest() {
    cluster.operator("nodewright", "x/o:v0.21.0");
    cluster.answers(NODEWRIGHTS, items());
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void waitFailsIfItsFirstReadDoes() {
    cluster.refuses(TUNE, 503, "down");
    assertEquals(new CommandResult(1, "", "Error: down\n"), cluster.run("wait", "tune"));
  }

  @Test
  void waitContinues() {
    cluster.answersInSequence(
        TUNE, status("waiting"), "{" + FakeApiServer.BREAK, "<html>", status("paused"));
    CommandResult result = cluster.run("wait", "tune", "--for=paused");
    assertEquals(0, result.code(), result::err);
    assertTrue(result.err().matches("(?s).*stale since.*reconnected.*"), result::err);
  }

  @Test
  void soDoesRolloutStatusUnlessItDoesNotWatch() {
    cluster.answers(NODES, items());
    cluster.answers(TUNE, status("waiting"));
    assertEquals(
        "tune: waiting, 0/0 nodes complete\n",
        cluster.run("rollout", "status", "tune", "--watch=false").out());
    cluster.answersInSequence(
        TUNE, status("waiting"), status("waiting"), "<html>", status("complete"));
    assertEquals(
        "tune: complete, 0/0 nodes complete\n",
        cluster.run("rollout", "status", "-w", "tune").out());
  }

  @Test
  void waitTellsAGateways404FromADeletion() {
    cluster.answers(TUNE, status("waiting"));
    try (BackgroundCommand wait = start("wait tune")) {
      wait.awaitText("nodes complete");
      cluster.refuses(TUNE, 404, "");
      wait.awaitText("stale since");
      cluster.refuses(TUNE, 404, "tune not found");
      wait.awaitText("Error: nodewright \"tune\" not found");
    }
  }

  @Test
  void waitDoesNotSucceedWhileTheNodesAreUnavailable() {
    cluster.answers(TUNE, status("complete"));
    cluster.refuses(NODES, 503, "down");
    CommandResult result = cluster.run("wait", "tune", "--timeout=1ms");
    assertEquals(1, result.code());
    assertTrue(
        result.err().endsWith("timed out after 1ms; the current status is unknown: down\n"),
        result::err);
  }

  @Test
  void waitRetriesA403ForNodesThatItCouldRead() {
    cluster.answers(TUNE, status("waiting"));
    cluster.answers(NODES, items());
    try (BackgroundCommand wait = start("wait tune")) {
      wait.awaitText("nodes complete");
      cluster.refuses(NODES, 403, "RBAC is not loaded");
      cluster.answers(TUNE, status("complete"));
      wait.awaitText("RBAC is not loaded; the output is stale");
      cluster.answers(NODES, items());
      assertEquals(0, wait.awaitExit().code());
    }
  }

  @Test
  void watchListsAgainAfterABrokenEvent() {
    cluster.answersInSequence(
        NODES,
        node("before"),
        "{\"ty" + FakeApiServer.BREAK,
        node("after"),
        "{\"type\":\"BOOKMARK\"}\n");
    try (BackgroundCommand watch = start("node status --watch")) {
      watch.awaitText("stale since");
      watch.awaitText("\nafter");
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "in mid-line, 1, 1|2|, 2|, thr, ee|",
    "after a line that also occurs earlier, 1, ok|2|ok|, ok|, '', 4|",
    "before the first new line, 0, 1|, '', '', 2|3|",
    "while the log is empty, 1, '', '', '', 1|2|"
  })
  void aBrokenLogResumesAfterItsLastWholeLine(
      String rule, int tail, String old, String shown, String cut, String rest) {
    step(ENDED, DONE);
    String path = log("a") + "?container=grub-apply";
    String whole = lines(old + cut + rest);
    cluster.answersInSequence(path, lines(old), whole);
    cluster.answersInSequence(path + "&follow=true", lines(old + cut) + FakeApiServer.BREAK, whole);
    try (BackgroundCommand logs = start(FOLLOW + " --tail=" + tail)) {
      CommandResult result = logs.awaitExit();
      assertTrue(result.err().contains("stale"), rule);
      assertLog(lines(shown + cut + rest), result);
    }
  }

  @Test
  void tailDoesNotCutALogThatBeganDuringAnOutage() {
    step(ENDED, BUSY);
    cluster.answers(log("a"), "1\n");
    cluster.answers(log("b"), "2\n3\n");
    cluster.answers(log("b") + "?container=grub-apply&tailLines=1&follow=true", "3\n");
    try (BackgroundCommand logs = start(FOLLOW + " --tail=1")) {
      logs.awaitText("] 1");
      cluster.refuses(JOBS, 403, "RBAC is not loaded");
      logs.awaitText("stale since");
      cluster.answers(
          PODS, items(pod("b", "2026-01-01T00:00:00Z", "Running", ENDED, INITIALIZING)));
      cluster.answers(JOBS, DONE);
      assertLog("1\n2\n3\n", logs.awaitExit());
    }
  }

  @Test
  void aLogThatEndedJustBeforeItsContainerIsCompleted() {
    step(RUNNING, BUSY);
    cluster.answersInSequence(log("a"), "1\n", "1\n2\n");
    try (BackgroundCommand logs = start(FOLLOW)) {
      logs.awaitText("] 1");
      step(ENDED, DONE);
      assertLog("1\n2\n", logs.awaitExit());
    }
  }

  @Test
  void aLogThatEndedWithTheServerResumes() {
    step(RUNNING, BUSY);
    cluster.answers(log("a"), "1\n");
    try (BackgroundCommand logs = start(FOLLOW)) {
      logs.awaitText("] 1");
      cluster.refuses(JOBS, 403, "RBAC is not loaded");
      logs.awaitText("stale since");
      cluster.answers(log("a"), "1\n2\n");
      step(ENDED, DONE);
      assertLog("1\n2\n", logs.awaitExit());
    }
  }

  @Test
  @Tag("slow")
  void aLogThatEndedWhileItsContainerRunsResumes() {
    step(RUNNING, BUSY);
    cluster.answersInSequence(log("a"), "1\n", "1\n2\n");
    try (BackgroundCommand logs = start(FOLLOW)) {
      logs.awaitText("] 2");
      step(ENDED, DONE);
      assertLog("1\n2\n", logs.awaitExit());
    }
  }

  @Test
  @Tag("slow")
  void theLogOfALostNodeFailsOnceTheJobsHaveFinished() {
    step(ENDED, DONE);
    cluster.refuses(log("a"), 500, "no route to host");
    try (BackgroundCommand logs = start(FOLLOW)) {
      logs.awaitText("no route to host");
      assertEquals(1, logs.awaitExit().code());
    }
  }

  @Test
  @Tag("slow")
  @ExtendWith(ApiServerFixture.SharedResolver.class)
  void waitAndWatchOutlastARealRestart(ApiServerFixture real) throws IOException {
    Map<String, String> state = Map.of("nodeState_kernel-tune", ApiServerFixture.STATE);
    real.clean().node("gpu1", state);
    try (var wait = new BackgroundCommand(real.environment(), "wait kernel-tune --for=paused");
        var watch = new BackgroundCommand(real.environment(), "node status --watch")) {
      wait.awaitText("nodes complete");
      watch.awaitText("gpu1");
      real.node("gpu2", state);
      watch.awaitText("gpu2");
      real.sandbox().stopApiServer();
      try {
        wait.awaitText("stale since");
        watch.awaitText("stale since");
      } finally {
        real.sandbox().startApiServer();
      }
      real.node("gpu3", state);
      watch.awaitText("gpu3");
      real.client()
          .resource(real.tune())
          .subresource("status")
          .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\":{\"status\":\"paused\"}}");
      CommandResult result = wait.awaitExit();
      assertEquals(0, result.code(), result::err);
    }
  }

  private static String lines(String text) {
    return text.replace('|', '\n');
  }

  private static void assertLog(String lines, CommandResult result) {
    assertEquals(0, result.code(), result::err);
    assertEquals(lines, result.out().replace("[gpu2/grub-apply] ", ""));
  }

  private void step(String state, String jobs) {
    cluster.answers(PODS, items(pod("a", "2026-01-01T00:00:00Z", "Running", state, INITIALIZING)));
    cluster.answers(JOBS, jobs);
  }

  private BackgroundCommand start(String line) {
    return new BackgroundCommand(cluster.environment(), line);
  }

  private static String status(String word) {
    return "{\"metadata\":{\"name\":\"tune\"},\"spec\":{},\"status\":{\"status\":\"%s\"}}"
        .formatted(word);
  }

  private static String node(String name) {
    ObjectNode node = JsonMapper.shared().createObjectNode();
    node.putObject("metadata")
        .put("name", name)
        .putObject("annotations")
        .put(Keys.PREFIX + "nodeState_tune", ApiServerFixture.STATE);
    return items(node.toString());
  }
}
