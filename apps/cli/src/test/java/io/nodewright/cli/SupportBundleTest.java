package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Gives packages marked values, has a real step print them and fail, and checks that the support
/// bundle contains none of them.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SupportBundleTest {
  /// Marks each sensitive test value. No generated name or hash can contain it.
  private static final String PLANTED = "ZqX";

  private static final String SECRET = "secret-ZqX-1";

  private static final String CONFIG =
      """
      {"schema_version": "v1", "root_dir": "/", "package_name": "app", "package_version": "1.0.0",
       "expected_config_files": [], "modes": {"apply": [STEP], "apply-check": [STEP]}}
      """
          .replace(
              "STEP",
              """
              {"name": "step", "path": "step.sh", "arguments": [], "returncodes": [0],
               "on_host": true, "idempotence": true, "upgrade_step": false}
              """);

  private static final String STEP =
      """
      #!/bin/bash
      cat "$SKYHOOK_DIR/configmaps/app.conf"
      . "$SKYHOOK_DIR/configmaps/app.conf"
      echo "login refused: $PLAIN $SHARED $SECRET $(printf %s "$SECRET" | base64) $password" \\
        https://me:urlZqX@repo.example/pathZqX >&2
      [ -z "$FAIL" ] && [ ! -e /etc/drifted ]
      """;

  /// A NodeWright template. Its arguments are the name, a suffix for its values, and whether its
  /// step fails.
  private static final String NODE_WRIGHT =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata:
        name: %1$s
        annotations:
          kubectl.kubernetes.io/last-applied-configuration: '{"spec": {"note": "appliedZqX"}}'
      spec:
        packages:
          app:
            version: 1.0.0
            image: nodewright.local/app
            configMap: {app.conf: "# fileZqX%2$s\\npassword=confZqX%2$s\\n"}
            env:
              - {name: PLAIN, value: envZqX%2$s}
              - {name: FAIL, value: "%3$s"}
              - {name: SECRET, valueFrom: {secretKeyRef: {name: login, key: key}}}
              - {name: SHARED, valueFrom: {configMapKeyRef: {name: shared, key: key}}}
      """;

  private static final String OTHER_OBJECTS =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: login, namespace: nodewright}
      stringData: {key: secret-ZqX-1}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: shared, namespace: nodewright}
      data: {key: sharedZqX}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: operator, namespace: nodewright, labels: {control-plane: controller-manager}}
      spec:
        nodeName: node-0
        restartPolicy: Never
        containers:
          - name: manager
            image: nodewright.local/app:1.0.0
            env: [{name: URL, value: "https://hooks.example/hookZqX"}]
            command: [/bin/sh, -c, 'echo "cannot reach $URL"; echo "rolling back: oldZqX [container a]"']
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: reader}
      rules:
        - {apiGroups: [nodewright.nvidia.com, apps, batch], resources: ["*"], verbs: [list]}
        - {apiGroups: [""], resources: [nodes, pods, pods/log, events, configmaps], verbs: [get, list]}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: reader}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader}
      subjects: [{kind: User, name: reader}]
      """;

  @AutoClose
  private final OperatorSandbox cluster = new OperatorSandbox(options -> options.withNodes(1));

  @BeforeAll
  void plant(@TempDir Path source) throws IOException {
    Files.writeString(
        Files.createDirectories(source.resolve("skyhook_dir")).resolve("step.sh"), STEP);
    Files.writeString(source.resolve("config.json"), CONFIG);
    cluster.sandbox().images().addPackage("nodewright.local/app:1.0.0", source);
    cluster
        .apply(OTHER_OBJECTS)
        .node(
            "node-0",
            node ->
                node.editMetadata().addToAnnotations("example.com/join", "nodeZqX").endMetadata());

    cluster.apply(NODE_WRIGHT.formatted("drifts", "a", ""));
    assertEquals(0, cluster.run("wait", "drifts", "--timeout", "3m").code());
    Files.writeString(cluster.sandbox().node("node-0").file("/etc/drifted"), "");
    assertTrue(cluster.run("verify", "drifts").out().contains("confZqXa"));

    // Delete this NodeWright, so that its events remain but its values cannot be looked up.
    failWith("gone", "b");
    cluster
        .client()
        .resources(NodeWright.class)
        .withName("gone")
        .withTimeout(2, TimeUnit.MINUTES)
        .delete();

    failWith("fails", "c");
    failWith("fails", "d");
  }

  private void failWith(String name, String suffix) {
    cluster.apply(NODE_WRIGHT.formatted(name, suffix, "y"));
    Await.until(
        "the status quotes the step",
        Duration.ofMinutes(3),
        () ->
            String.valueOf(
                    cluster
                        .client()
                        .resources(NodeWright.class)
                        .withName(name)
                        .require()
                        .getStatus())
                .contains("envZqX" + suffix));
  }

  @Test
  void itHasTheDiagnosisButNoneOfTheValues(@TempDir Path folder) throws IOException {
    Map<String, String> files = bundle(folder);

    String quoted = "login refused: ***** ***** ***** ***** ***** https://*****@repo.example/*****";
    for (String name :
        List.of(
            "objects/nodewrights",
            "objects/nodes",
            "objects/pods",
            "wait-reasons/fails",
            "logs/fails-")) {
      assertHas(files, name, quoted);
    }
    assertHas(files, "objects/controllerrevisions", "\"app.conf\": \"*****\"");
    assertHas(files, "objects/configmaps", "\"app.conf\": \"*****\"");
    assertHas(files, "objects/jobs", "PLAIN");
    assertHas(files, "events/cluster", "StageRetrying on node-0");
    assertHas(files, "logs/operator/manager", "cannot reach https://hooks.example/*****");
    assertHas(files, "summary", "operator: v0.21.0\n  kubernetes: ");
  }

  @Test
  void withoutAccessToASecretItOmitsWhatCouldQuoteIt(@TempDir Path folder) throws IOException {
    Map<String, String> files = bundle(folder, "--as", "reader");

    assertHas(files, "summary", "messages and package logs: cannot read the values");
    assertHas(files, "summary", "objects/poddisruptionbudgets.json: ");
    assertHas(files, "wait-reasons/fails", "\"waitReason\": \"Stage");
    assertFalse(files.toString().contains("login refused"));
  }

  @Test
  @Tag("slow")
  void logsCanBeLeftOut(@TempDir Path folder) throws IOException {
    assertFalse(bundle(folder, "--no-logs").keySet().toString().contains("logs/"));
  }

  @Test
  void itOverwritesNothing(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("taken"), "mine");
    assertEquals(
        new CommandResult(
            1,
            "",
            "Error: cannot write "
                + file
                + ": it already exists; choose another path with --file\n"),
        cluster.run("support-bundle", "--file", file.toString()));
    assertEquals(0, cluster.run("support-bundle", "--dry-run", "--file", file.toString()).code());
    assertEquals("mine", Files.readString(file));
  }

  /// Creates a bundle, asserts that it contains no marked value, and returns its files.
  private Map<String, String> bundle(Path folder, String... flags) throws IOException {
    Path file = folder.resolve("bundle.zip");
    CommandResult result =
        cluster.run(
            Stream.concat(Stream.of("support-bundle", "--file", file.toString()), Stream.of(flags))
                .toArray(String[]::new));
    assertEquals(0, result.code(), result.err());
    Map<String, String> files = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    String gzipInBase64 = "H4sI";
    for (String value :
        List.of(
            PLANTED,
            gzipInBase64,
            Base64.getEncoder().encodeToString(SECRET.getBytes(StandardCharsets.UTF_8)))) {
      files.forEach(
          (name, text) ->
              assertEquals(
                  List.of(), text.lines().filter(line -> line.contains(value)).toList(), name));
    }
    return files;
  }

  private static void assertHas(Map<String, String> files, String name, String text) {
    assertTrue(
        files.entrySet().stream()
            .anyMatch(each -> each.getKey().contains(name) && each.getValue().contains(text)),
        name + " lacks " + text);
  }
}
