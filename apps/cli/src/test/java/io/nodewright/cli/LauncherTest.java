package io.nodewright.cli;

import static io.nodewright.cli.ApiServerFixture.STATE;
import static io.nodewright.cli.ApiServerFixture.TUNE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.nodewright.api.Keys;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Tests the plugin as a separate process: executable names, streams, signals and exit codes.
/// Command output is covered by the in-process tests.
@Tag("sandbox")
@ExtendWith(ApiServerFixture.SharedResolver.class)
class LauncherTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String PLUGIN = "bin/kubectl-nodewright";

  @TempDir private static Path folder;
  private static InstalledPlugin program;

  private final ApiServerFixture cluster;

  LauncherTest(ApiServerFixture cluster) {
    this.cluster = cluster;
  }

  @BeforeAll
  static void program() {
    program = new InstalledPlugin(folder);
  }

  @Test
  @DisplayName("--version and version --client-only print one line without a cluster")
  void versions() {
    CommandResult only = program.run(PLUGIN, Map.of(), "version", "--client-only");
    assertEquals(0, only.code(), only::err);
    assertTrue(
        only.out().matches("NodeWright plugin:\tv\\S+ \\(commit \\S+, built \\S+\\)\n"), only::out);
    assertEquals(only, program.run("nodewright", Map.of(), "--version"));
    assertEquals(only, program.run(PLUGIN, Map.of(), "version", "--client"));
  }

  @Test
  @DisplayName("JAVA_TOOL_OPTIONS and JDK_JAVA_OPTIONS are ignored")
  @Tag("slow")
  void otherOptions() {
    Map<String, String> set =
        Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC", "JDK_JAVA_OPTIONS", "-ea");
    CommandResult result = program.run(PLUGIN, set, "--version");
    assertEquals(0, result.code(), result::out);
    assertEquals("", result.err());
  }

  @Test
  @DisplayName("without a bundled runtime, an outdated Java produces a one-line error")
  void olderJava() throws IOException {
    Path java = folder.resolve("jdk-17/bin/java");
    Files.createDirectories(java.getParent());
    Files.writeString(folder.resolve("jdk-17/release"), "JAVA_VERSION=\"17.0.9\"\n");
    Files.copy(folder.resolve(PLUGIN), java, StandardCopyOption.COPY_ATTRIBUTES);
    assertOneLine(
        program.run(PLUGIN, Map.of("JAVA_HOME", folder.resolve("jdk-17").toString()), "--version"),
        "Error: %s is older than Java 25; name a JDK 25 by JAVA_HOME or use the archive that has one\n"
            .formatted(java));
  }

  @Test
  @DisplayName("kubectl skyhook prints a deprecation notice and runs the same program")
  @Tag("slow")
  void legacyName() {
    CommandResult result = program.run("bin/kubectl-skyhook", Map.of(), "pause");
    assertEquals(1, result.code());
    assertEquals(
        """
        kubectl skyhook is deprecated, use kubectl nodewright instead
        Error: accepts 1 argument(s), received 0
        Usage: kubectl nodewright pause <nodewright> [flags]
        """,
        result.err());
    assertTrue(
        program
            .run("nodewright", Map.of(), "pause")
            .err()
            .endsWith("Usage: nodewright pause <nodewright> [flags]\n"));
  }

  @Test
  @DisplayName("stdout contains only the JSON, and libraries print nothing")
  void streams() {
    cluster.clean().node("gpu1", Map.of("nodeState_" + TUNE, "{bad"));
    CommandResult result =
        program.run(PLUGIN, cluster.environment(), "node", "status", "-o", "json");
    assertEquals(0, result.code());
    assertTrue(result.out().startsWith("[\n  {\n    \"nodeName\": \"gpu1\""), result::out);
    assertEquals(
        "Warning: node \"gpu1\": annotation nodewright.nvidia.com/nodeState_kernel-tune is not"
            + " valid JSON\n",
        result.err());
  }

  @Test
  @DisplayName("a prompt reads its answer from stdin, and a closed stdin exits 1")
  void confirmationPrompt() throws IOException {
    cluster.clean();
    InstalledPlugin.PluginProcess asked =
        program.start(PLUGIN, cluster.environment(), "pause", TUNE);
    asked.input().write("y\n".getBytes(StandardCharsets.UTF_8));
    asked.input().flush();
    CommandResult yes = asked.awaitExit();
    assertEquals(0, yes.code(), yes::err);
    assertEquals("NodeWright \"kernel-tune\" paused\n", yes.out());
    CommandResult nobody = program.run(PLUGIN, cluster.environment(), "resume", TUNE);
    assertEquals(1, nobody.code());
    assertTrue(
        nobody.err().endsWith("Error: confirmation required: run again with --confirm\n"),
        nobody::err);
    assertEquals("true", cluster.tune().getMetadata().getAnnotations().get(Keys.PAUSE));
  }

  @Test
  @DisplayName("--watch prints only changed rows, and Ctrl-C exits 130")
  @Tag("slow")
  void watch() {
    cluster.clean();
    cluster.node("gpu1", Map.of("nodeState_" + TUNE, STATE));
    cluster.node("gpu2", Map.of("nodeState_" + TUNE, STATE));
    InstalledPlugin.PluginProcess watching =
        program.start(PLUGIN, cluster.environment(), "node", "status", "--watch");
    String first =
        """
        NODE  NODEWRIGHT   STATUS   PACKAGES  CORDONED  RUNTIME-REQUIRED-CORDON
        gpu1  kernel-tune  unknown  1/2       true      false
        gpu2  kernel-tune  unknown  1/2       true      false
        """;
    Await.until("the table", TIMEOUT, () -> watching.stdout().equals(first));
    // An unrelated change must not print a row.
    edit("gpu1", "somebody.else/key", "value");
    edit("gpu2", Keys.status(TUNE), "erroring");
    Await.until("the row", TIMEOUT, () -> watching.stdout().length() > first.length());
    watching.interrupt();
    CommandResult ended = watching.awaitExit();
    assertEquals(130, ended.code(), ended::err);
    assertEquals(first + "gpu2  kernel-tune  erroring  1/2       true      false\n", ended.out());
    assertEquals("", ended.err());
  }

  @Test
  @DisplayName("--watch exits at the first change after stdout is closed, as by `| head -1`")
  @Tag("slow")
  void watchWithoutReader() throws IOException {
    cluster.clean().node("gpu1", Map.of("nodeState_" + TUNE, STATE));
    Path first = folder.resolve("first-line");
    Files.writeString(first, "#!/bin/sh\n\"${0%/*}/bin/kubectl-nodewright\" \"$@\" | head -1\n");
    Files.setPosixFilePermissions(first, PosixFilePermissions.fromString("rwx------"));
    InstalledPlugin.PluginProcess watching =
        program.start("first-line", cluster.environment(), "node", "status", "--watch");
    Await.until("the heading", TIMEOUT, () -> watching.stdout().startsWith("NODE"));
    Await.until(
        "the process exits",
        TIMEOUT,
        () -> {
          edit("gpu1", Keys.status(TUNE), "erroring " + System.nanoTime());
          return !watching.isAlive();
        });
    assertEquals(1, watching.awaitExit().out().lines().count());
  }

  @Test
  @DisplayName("KUBERNETES_MASTER does not override the kubeconfig")
  @Tag("slow")
  void ignoresKubernetesMaster() {
    cluster.clean();
    Map<String, String> environment = new HashMap<>(cluster.environment());
    environment.put("KUBERNETES_MASTER", "https://" + ClosedPort.ADDRESS);
    CommandResult result = program.run(PLUGIN, environment, "pause", TUNE, "--dry-run");
    assertEquals(0, result.code(), result::err);
  }

  @Test
  @DisplayName("the server's certificate must match tls-server-name")
  @Tag("slow")
  void serverName() throws IOException {
    cluster.clean();
    assertEquals("No resources found.\n", runWithServerName("kubernetes.default.svc").err());
    CommandResult other = runWithServerName("other.example");
    assertEquals(1, other.code());
    assertTrue(other.err().contains("its certificate is for another name"));
  }

  @Test
  @DisplayName("the system CAs are used if the kubeconfig has no CA")
  @Tag("slow")
  void systemCas() throws IOException {
    cluster.clean();
    String kubeconfig = Files.readString(Path.of(cluster.environment().get("KUBECONFIG")));
    Matcher data = Pattern.compile(" *certificate-authority-data: (.*)\n").matcher(kubeconfig);
    assertTrue(data.find());
    Path authority = Files.write(folder.resolve("ca"), Base64.getDecoder().decode(data.group(1)));
    Path file = Files.writeString(folder.resolve("unnamed"), data.replaceFirst(""));
    Map<String, String> environment = new HashMap<>(Map.of("KUBECONFIG", file.toString()));
    CommandResult unknown = program.run(PLUGIN, environment, "node", "status");
    assertEquals(1, unknown.code());
    assertTrue(unknown.err().contains("its certificate is signed by an unknown CA"), unknown::err);
    environment.put("SSL_CERT_FILE", authority.toString());
    CommandResult known = program.run(PLUGIN, environment, "node", "status");
    assertEquals("No resources found.\n", known.err());
  }

  private CommandResult runWithServerName(String name) throws IOException {
    String kubeconfig = Files.readString(Path.of(cluster.environment().get("KUBECONFIG")));
    Path file =
        Files.writeString(
            folder.resolve("named"),
            kubeconfig.replaceFirst("( *)server: .*", "$0\n$1tls-server-name: " + name));
    return program.run(PLUGIN, Map.of("KUBECONFIG", file.toString()), "node", "status");
  }

  @Test
  @DisplayName("kubectl_complete-nodewright offers names from the cluster")
  @Tag("slow")
  void completion() {
    cluster.clean();
    // Retry, because completion can time out on a busy machine.
    Await.until(
        "the name",
        TIMEOUT,
        () ->
            program
                .run("bin/kubectl_complete-nodewright", cluster.environment(), "pause", "ker")
                .out()
                .equals("kernel-tune\n:4\n"));
  }

  @Test
  @DisplayName("a 403 names the verb and resource, and is not reported as not found")
  @Tag("slow")
  void withoutPermissions() {
    cluster.clean();
    Map<String, String> guest = cluster.environmentOf("guest");
    assertOneLine(
        program.run(PLUGIN, guest, "node", "status"),
        """
        Error: nodes is forbidden: User "guest" cannot list resource "nodes" in API group "" at the cluster scope
        """);
    assertOneLine(
        program.run(PLUGIN, guest, "pause", TUNE, "-y"),
        """
        Error: nodewrights.nodewright.nvidia.com "kernel-tune" is forbidden: User "guest" cannot get resource "nodewrights" in API group "nodewright.nvidia.com" at the cluster scope
        """);
    cluster.grantRead("viewer", "nodewrights");
    CommandResult viewer =
        program.run(PLUGIN, cluster.environmentOf("viewer"), "pause", TUNE, "-y");
    assertEquals(1, viewer.code());
    assertTrue(
        viewer
            .err()
            .endsWith(
                """
                Error: nodewrights.nodewright.nvidia.com "kernel-tune" is forbidden: User "viewer" cannot patch resource "nodewrights" in API group "nodewright.nvidia.com" at the cluster scope
                """),
        viewer::err);
  }

  @Test
  @DisplayName(
      "an unreachable cluster or a mistyped name produces a one-line error and exit code 1")
  void oneLine() throws IOException {
    cluster.clean();
    Path nowhere = folder.resolve("nowhere");
    Files.writeString(
        nowhere,
        """
        {"apiVersion":"v1","kind":"Config","current-context":"c","contexts":[{"name":"c","context":
        {"cluster":"c","user":"u"}}],"clusters":[{"name":"c","cluster":{"server":"https://%s"}}],
        "users":[{"name":"u","user":{"token":"t"}}]}
        """
            .formatted(ClosedPort.ADDRESS));
    Map<String, String> dead = new HashMap<>(cluster.environment());
    dead.put("KUBECONFIG", nowhere.toString());
    assertOneLine(
        program.run(PLUGIN, dead, "node", "status"),
        "Error: cannot reach the API server at https://"
            + ClosedPort.ADDRESS
            + ": connection refused\n");
    assertOneLine(
        program.run(PLUGIN, cluster.environment(), "pause", "kernel-tun", "-y"),
        "Error: nodewright \"kernel-tun\" not found\n");
  }

  private static void assertOneLine(CommandResult result, String line) {
    assertEquals(1, result.code());
    assertEquals(line, result.err());
    assertEquals("", result.out());
    assertFalse(result.err().contains("\tat "));
  }

  private void edit(String node, String key, String value) {
    cluster
        .client()
        .nodes()
        .withName(node)
        .edit(
            old ->
                new NodeBuilder(old)
                    .editMetadata()
                    .addToAnnotations(key, value)
                    .endMetadata()
                    .build());
  }
}
