package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.api.Keys;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.KubeconfigOverrides;
import io.nodewright.cli.cluster.LogPrinter;
import io.nodewright.cli.cluster.PackagePods;
import io.nodewright.cli.console.Console;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `package logs` against a fake API server, mostly for a Job with two attempts.
class LogsTest {

  static final String PODS = "GET /api/v1/namespaces/nodewright/pods";
  static final String JOBS = "GET /apis/batch/v1/namespaces/nodewright/jobs";
  private static final String[] LOGS = {"package", "logs", "grub", "--nodewright", "tune"};

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration TEST_TIMEOUT = Duration.ofSeconds(60);

  static final String RUNNING = "{\"running\":{}}";
  static final String ENDED = "{\"terminated\":{\"exitCode\":0}}";
  static final String INITIALIZING = "{\"waiting\":{\"reason\":\"PodInitializing\"}}";

  static final String BUSY = items("{\"metadata\":%s,\"status\":{}}".formatted(meta("job")));
  static final String DONE =
      items(
          "{\"metadata\":%s,\"status\":{\"conditions\":[{\"type\":\"Complete\",\"status\":\"True\"}]}}"
              .formatted(meta("job")));

  /// Two attempts, listed newest first to test sorting.
  private static final String TWO_ATTEMPTS =
      items(
          pod("try-b", "2026-01-01T00:05:00Z", "Running", ENDED, RUNNING),
          pod("try-a", "2026-01-01T00:00:00Z", "Failed", ENDED, ENDED));

  private final FakeApiServer cluster = new FakeApiServer("nodewright.nvidia.com");

  LogsTest() {
    cluster.operator("nodewright", "x/o:v0.21.0");
    prints("try-a", "grub-apply", "a1\na2\n");
    prints("try-a", "grub-applycheck", "not yet\n");
    prints("try-b", "grub-apply", "b1");
    prints("try-b", "grub-applycheck", "passed\n");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  @DisplayName("logs are printed by attempt start time and container order, each with a header")
  void inOrder() {
    cluster.answers(PODS, TWO_ATTEMPTS);
    CommandResult result = cluster.run(LOGS);
    assertEquals(0, result.code(), result::err);
    assertEquals(
        """
        ==> gpu2/try-a [grub-apply] <==
        a1
        a2
        ==> gpu2/try-a [grub-applycheck] <==
        not yet
        ==> gpu2/try-b [grub-apply] <==
        b1
        ==> gpu2/try-b [grub-applycheck] <==
        passed
        """,
        result.out());
    assertEquals(
        "==> gpu2/try-a [grub-apply] <==",
        run("--failed", "first").out().lines().findFirst().orElse(""));
    assertTrue(run("-v").out().contains("==> gpu2/try-a [grub-init] <=="));
  }

  @Test
  void anInspectionIsShownOnlyIfItIsNamed() {
    JsonNode pods = JsonMapper.shared().readTree(TWO_ATTEMPTS);
    pods.withObject("/items/0/metadata/labels").put(Keys.STAGE, "recheck");
    cluster.answers(PODS, pods.toString());

    assertFalse(cluster.run(LOGS).out().contains("try-b"));
    assertTrue(run("--stage", "recheck").out().contains("try-b"));
  }

  @Test
  @DisplayName("--tail applies to each container, and --node and --stage filter on the server")
  void tail() {
    cluster.answers(PODS, TWO_ATTEMPTS);
    cluster.answers(log("try-a") + "?container=grub-apply&tailLines=1", "a2\n");
    CommandResult result = run("--tail", "1", "--node", "gpu2", "--stage", "apply");
    assertEquals(0, result.code(), result::err);
    assertTrue(result.out().startsWith("==> gpu2/try-a [grub-apply] <==\na2\n==>"), result::out);
    assertEquals(
        4, cluster.queries().stream().filter(query -> query.contains("tailLines=1")).count());
    assertTrue(
        cluster.queries().stream()
            .anyMatch(
                query ->
                    query.contains("fieldSelector=spec.nodeName%3Dgpu2")
                        && query.contains("nodewright.nvidia.com%2Fstage%3Dapply")));
    assertEquals(1, run("--tail", "-2").code());
  }

  @Test
  @DisplayName("-f continues with the next container and attempt, and ends when the Job does")
  void follow() {
    cluster.answersInSequence(
        PODS,
        items(
            pod(
                "try-a",
                "2026-01-01T00:00:00Z",
                "Running",
                RUNNING,
                INITIALIZING)), // for the command's initial check that a pod exists
        items(pod("try-a", "2026-01-01T00:00:00Z", "Running", RUNNING, INITIALIZING)),
        items(pod("try-a", "2026-01-01T00:00:00Z", "Running", ENDED, RUNNING)),
        TWO_ATTEMPTS);
    cluster.answersInSequence(JOBS, BUSY, BUSY, BUSY, DONE);
    CommandResult result = run("-f");
    assertEquals(0, result.code(), result::err);
    assertEquals(
        List.of(
            "[gpu2/grub-apply] a1",
            "[gpu2/grub-apply] a2",
            "[gpu2/grub-apply] b1",
            "[gpu2/grub-applycheck] not yet",
            "[gpu2/grub-applycheck] passed"),
        result.out().lines().sorted().toList());
    List<String> lines = result.out().lines().toList();
    assertTrue(
        lines.indexOf("[gpu2/grub-apply] a2") < lines.indexOf("[gpu2/grub-applycheck] not yet"));
    assertTrue(
        lines.indexOf("[gpu2/grub-applycheck] not yet") < lines.indexOf("[gpu2/grub-apply] b1"));
  }

  @Test
  @DisplayName("-f shows the new log of a restarted container")
  void restartInPlace() {
    String once = pod("try-a", "2026-01-01T00:00:00Z", "Running", RUNNING, INITIALIZING);
    String again =
        once.replace("\"name\":\"grub-apply\",", "\"name\":\"grub-apply\",\"restartCount\":1,");
    cluster.answersInSequence(PODS, items(once), items(once), items(again));
    cluster.answersInSequence(JOBS, BUSY, BUSY, BUSY, DONE);
    cluster.answersInSequence(
        log("try-a") + "?container=grub-apply&follow=true", "first\n", "second\n");
    CommandResult result = run("-f");
    assertEquals(0, result.code(), result::err);
    assertEquals(
        List.of("[gpu2/grub-apply] first", "[gpu2/grub-apply] second"),
        result.out().lines().toList());
  }

  @Test
  @DisplayName("-f waits beyond the request timeout for a step's first line")
  void followWaitsForFirstLine() {
    cluster.answers(
        PODS, items(pod("try-a", "2026-01-01T00:00:00Z", "Running", RUNNING, INITIALIZING)));
    cluster.answers(JOBS, DONE);
    cluster.answersAfter(
        REQUEST_TIMEOUT.multipliedBy(4),
        log("try-a") + "?container=grub-apply&follow=true",
        "late\n");
    CommandResult result = followed();
    assertEquals("", result.err());
    assertEquals("[gpu2/grub-apply] late\n", result.out());
  }

  @Test
  @DisplayName("-f closes an idle log when its pod is deleted")
  void followEndsWhenPodIsDeleted() {
    String pod = pod("try-a", "2026-01-01T00:00:00Z", "Running", RUNNING, INITIALIZING);
    cluster.answersInSequence(PODS, items(pod), items());
    cluster.answers(JOBS, DONE);
    cluster.answersAfter(
        Duration.ofMinutes(2), log("try-a") + "?container=grub-apply&follow=true", "never\n");
    assertTimeoutPreemptively(
        TEST_TIMEOUT, () -> assertEquals(new CommandResult(0, "", ""), followed()));
  }

  @Test
  void followFailsIfJobsMayNotBeListed() {
    cluster.answers(PODS, TWO_ATTEMPTS);
    cluster.refuses(JOBS, 403, "jobs is forbidden");
    assertEquals(new CommandResult(1, "", "Error: jobs is forbidden\n"), run("-f"));
  }

  @Test
  @DisplayName("-f ends when stdout is closed, as by `| head -1`")
  void followEndsWhenStdoutCloses() {
    cluster.answers(
        PODS, items(pod("try-a", "2026-01-01T00:00:00Z", "Running", RUNNING, INITIALIZING)));
    cluster.answers(JOBS, BUSY);
    OutputStream closed =
        new OutputStream() {
          @Override
          public void write(int next) throws IOException {
            throw new IOException("Broken pipe");
          }
        };
    assertTimeoutPreemptively(TEST_TIMEOUT, () -> follow(closed, new ByteArrayOutputStream()));
  }

  private CommandResult followed() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    follow(out, err);
    return new CommandResult(
        0, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  /// Follows the logs with a request timeout short enough for a test to exceed.
  private void follow(OutputStream out, OutputStream err) {
    Console console =
        new Console(
            new PrintStream(out, false, StandardCharsets.UTF_8),
            new PrintStream(err, false, StandardCharsets.UTF_8),
            new BufferedReader(new StringReader("")));
    try (ApiClient api =
        ApiClient.connect(
            new KubeconfigOverrides(Map.of(), List.of()),
            "test",
            REQUEST_TIMEOUT,
            cluster.environment(),
            console::detail,
            console::warning)) {
      new LogPrinter(api, console, -1)
          .follow(
              new PackagePods(api, "nodewright", false),
              new PackagePods.Query("tune", "grub", "", "", PackagePods.AttemptFilter.ALL));
    }
    console.flush();
  }

  @Test
  @DisplayName("a container that has not started is reported on stderr with the reason")
  void waiting() {
    cluster.answers(
        PODS,
        items(
            pod(
                "try-a",
                "2026-01-01T00:00:00Z",
                "Pending",
                "{\"waiting\":{\"reason\":\"ImagePullBackOff\"}}",
                INITIALIZING)));
    CommandResult result = cluster.run(LOGS);
    assertEquals("", result.out());
    assertEquals("gpu2/try-a [grub-apply] has not started: ImagePullBackOff\n", result.err());
  }

  static Stream<Arguments> copies() {
    return Stream.of(
        arguments(
            "its image cannot be pulled",
            "{\"waiting\":{\"reason\":\"ImagePullBackOff\"}}",
            "has not started: ImagePullBackOff"),
        arguments("it is starting", INITIALIZING, "has not started: PodInitializing"),
        arguments(
            "it has failed",
            "{\"terminated\":{\"exitCode\":3,\"reason\":\"Error\"}}",
            "has failed: Error, exit code 3 (-v shows its log)"));
  }

  @ParameterizedTest(
      name = "the init container that copies the package is reported without -v: {0}")
  @MethodSource("copies")
  @DisplayName("a pending or failed init container that copies the package is reported without -v")
  void copy(String rule, String state, String message) {
    String pod = pod("try-a", "2026-01-01T00:00:00Z", "Pending", INITIALIZING, INITIALIZING);
    cluster.answers(PODS, items(pod.replaceFirst(Pattern.quote(ENDED), state)));
    CommandResult result = cluster.run(LOGS);
    assertEquals(0, result.code());
    assertEquals("", result.out());
    assertEquals("gpu2/try-a [grub-init] " + message + "\n", result.err());
  }

  @Test
  @DisplayName("logs fails if there are no pods or if the output format is JSON")
  void noPods() {
    cluster.answers(PODS, items());
    CommandResult result = cluster.run(LOGS);
    assertEquals(1, result.code());
    assertEquals(
        "Error: no pods found for package \"grub\" of nodewright \"tune\"; the stage may not have"
            + " run, or its Job has expired; logs on the host are under /var/log/skyhook/tune by default\n",
        result.err());
    CommandResult json = run("-o", "json");
    assertEquals(1, json.code());
    assertTrue(json.err().startsWith("Error: invalid output format \"json\": "), json::err);
  }

  @Test
  void aSharedInterruptIsShownForEachOfItsPackages() {
    String interrupt =
        """
        "labels":{"nodewright.nvidia.com/interrupt":"True"},"ownerReferences":[{"uid":"job"}],"annotations":""";
    cluster.answers(
        PODS,
        items(
            pod("try-a", "2026-01-01T00:00:00Z", "Running", ENDED, ENDED)
                .replace("\"annotations\":", interrupt)));
    String covers =
        """
        "annotations":{"nodewright.nvidia.com/covers":"[\\"grub|1.4.0\\",\\"sysctl|1.0.0\\"]",""";
    cluster.answers(JOBS, BUSY.replace("\"annotations\":{", covers));

    CommandResult covered = cluster.run("package", "logs", "sysctl", "--nodewright", "tune");
    assertTrue(covered.out().contains("a1\n"), covered::err);
    assertEquals(1, cluster.run("package", "logs", "other", "--nodewright", "tune").code());
  }

  private CommandResult run(String... more) {
    return cluster.run(Stream.concat(Stream.of(LOGS), Stream.of(more)).toArray(String[]::new));
  }

  private void prints(String pod, String container, String text) {
    for (String more : List.of("", "&follow=true", "&tailLines=1")) {
      cluster.answers(log(pod) + "?container=" + container + more, text);
    }
    cluster.answers(log(pod) + "?container=grub-init", "copied\n");
    cluster.answers(log(pod) + "?container=end", "");
  }

  static String log(String pod) {
    return "GET /api/v1/namespaces/nodewright/pods/" + pod + "/log";
  }

  static String items(String... items) {
    return Stream.of(items).collect(Collectors.joining(",", "{\"items\":[", "]}"));
  }

  private static String meta(String name) {
    return """
    {"name":"%s","namespace":"nodewright","uid":"%s","annotations":{"nodewright.nvidia.com/package":
    "{\\"name\\":\\"grub\\",\\"version\\":\\"1.4.0\\",\\"skyhook\\":\\"tune\\",\\"stage\\":\\"apply\\"}"}}
    """
        .formatted(name, name);
  }

  static String pod(String name, String started, String phase, String apply, String check) {
    return """
    {"metadata":%s,"spec":{"nodeName":"gpu2","initContainers":[{"name":"grub-init"},
    {"name":"grub-apply"},{"name":"grub-applycheck"}],"containers":[{"name":"end"}]},
    "status":{"phase":"%s","startTime":"%s","initContainerStatuses":[
    {"name":"grub-init","state":{"terminated":{"exitCode":0}}},
    {"name":"grub-apply","state":%s},{"name":"grub-applycheck","state":%s}]}}
    """
        .formatted(meta(name), phase, started, apply, check);
  }
}
