package io.nodewright.cli;

import io.nodewright.api.Keys;
import io.nodewright.api.Names;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.legacy.LegacyKeys;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A sandbox in the state that a Skyhook operator leaves behind, driven through kubectl.
final class SkyhookCluster implements AutoCloseable {

  static final List<String> TUNED_NODES = List.of("hollow-0", "hollow-1", "hollow-2");
  static final String STATE =
      """
      {"grub|1.2.3":{"name":"grub","version":"1.2.3","image":"example/grub:1.2.3","stage":"post-interrupt","state":"complete"},\
      "grub|1.2.4":{"name":"grub","version":"1.2.4","image":"example/grub","stage":"upgrade","state":"in_progress"}}""";

  private static final String CONFIG_PENDING =
      """
      {"boot|1.2.3":{"name":"boot","version":"1.2.3","image":"example/boot","stage":"config","state":"in_progress"}}""";

  private static final String NODE_STATE =
      """
      metadata:
        labels: {skyhook.nvidia.com/pool: gpu, skyhook.nvidia.com/status_tuning: complete}
        annotations:
          skyhook.nvidia.com/nodeState_tuning: '%s'
          skyhook.nvidia.com/status_tuning: complete
          skyhook.nvidia.com/version_tuning: v0.15.0
      status:
        conditions: [{type: skyhook.nvidia.com/tuning/NotReady, status: "False", reason: Complete}]
      """
          .formatted(STATE);

  private final Path folder;
  private final Sandbox sandbox;
  private @Nullable OperatorProcess operator;

  SkyhookCluster() throws IOException {
    folder = Files.createTempDirectory("migration");
    sandbox =
        Sandbox.start(SandboxOptions.in(folder.resolve("sandbox")).withNodes(2).withHollowNodes(4));
  }

  void seed() throws IOException {
    sandbox.createNamespace(OperatorProcess.NAMESPACE);
    for (LegacyKind kind : LegacyKind.values()) {
      sandbox.apply(permissiveCrd(kind));
    }
    until(
        "the legacy API is served",
        () -> get("/apis/" + LegacyKind.API_VERSION).path("resources").size() == 2);
    kubectl("create -f src/test/resources/migrate/installation.yaml");
    kubectl("label node node-0 node-1 pool=hosts");
    kubectl("label node hollow-3 pool=rolling");
    for (String name : List.of("halted", "suspended")) {
      kubectl("annotate node hollow-3", LegacyKeys.of(Keys.nodeState(name)) + "=" + CONFIG_PENDING);
    }
    kubectl("patch node " + String.join(" ", TUNED_NODES) + " --subresource=status -p", NODE_STATE);
    addConfigMap("tuning-grub-1.2.3", Keys.LEGACY_NAME, "tuning");
    addConfigMap(
        Names.metadataConfigMap("tuning", "hollow-0"), Keys.LEGACY_NODE_METADATA, "tuning");
    addConfigMap("halted-boot-1.2.3", Keys.LEGACY_NAME, "halted");
  }

  private void addConfigMap(String name, String label, String skyhook) throws IOException {
    String uid = get(LegacyKind.SKYHOOK.path() + "/" + skyhook).at("/metadata/uid").stringValue();
    apply(
        """
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: %1$s
          labels: {%2$s: %3$s}
          ownerReferences:
            - {apiVersion: skyhook.nvidia.com/v1alpha1, kind: Skyhook, name: %3$s, uid: %4$s, controller: true}
        data: {grub.conf: quiet}
        """
            .formatted(name, label, skyhook, uid));
  }

  private static String permissiveCrd(LegacyKind kind) {
    return """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: %1$s.skyhook.nvidia.com}
      spec:
        group: skyhook.nvidia.com
        scope: Cluster
        names: {plural: %1$s, kind: %2$s}
        versions:
          - name: v1alpha1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      """
        .formatted(kind.plural(), kind.kind());
  }

  /// Installs the chart over the existing CRDs, and starts the operator with its RBAC and webhooks.
  void upgrade() throws IOException {
    operator = ChartRelease.install(sandbox, List.of()).startOperator();
  }

  void killOperator() throws IOException {
    Objects.requireNonNull(operator).kill();
    kubectl("delete lease --all"); // avoids waiting for the leader lease to expire
  }

  void restartOperator() throws IOException {
    OperatorProcess killed = Objects.requireNonNull(operator);
    killed.restart();
    until("the operator is ready", killed::ready);
  }

  /// Adds a package that waits while `/etc/hold` exists, then appends `$NAME` to `/etc/trace`.
  void addTracePackage() throws IOException {
    Path steps = Files.createDirectories(folder.resolve("trace/skyhook_dir"));
    Files.writeString(
        steps.resolve("apply.sh"),
        "#!/bin/bash\nwhile [ -e /etc/hold ]; do sleep 0.2; done\necho \"$NAME\" >> /etc/trace\n");
    Files.writeString(steps.resolve("check.sh"), "#!/bin/bash\ntest -s /etc/trace\n");
    String step =
        """
        [{"name": "%1$s", "path": "%1$s.sh", "arguments": [], "returncodes": [0], "on_host": true,
          "idempotence": true, "upgrade_step": false}]""";
    Files.writeString(
        steps.resolveSibling("config.json"),
        """
        {"schema_version": "v1", "package_name": "trace", "package_version": "1.0.0",
         "expected_config_files": [], "modes": {"apply": %s, "apply-check": %s}}
        """
            .formatted(step.formatted("apply"), step.formatted("check")));
    sandbox.images().addPackage("nodewright.local/trace:1.0.0", folder.resolve("trace"));
  }

  /// A Skyhook that runs the trace package on the two hosts.
  static String skyhook(String name, int priority, String sequencing, String annotation) {
    return """
        ---
        apiVersion: skyhook.nvidia.com/v1alpha1
        kind: Skyhook
        metadata: {name: %1$s, annotations: {%4$s}}
        spec:
          priority: %2$d
          sequencing: %3$s
          nodeSelectors: {matchLabels: {pool: hosts}}
          packages:
            trace: {version: 1.0.0, image: "nodewright.local/trace:1.0.0", env: [{name: NAME, value: %1$s}]}
        """
        .formatted(name, priority, sequencing, annotation);
  }

  Sandbox sandbox() {
    return sandbox;
  }

  /// Runs kubectl with the space-separated `words`, followed by `arguments` as they are.
  String kubectl(String words, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                sandbox.options().provideBinaries().resolve("kubectl").toString(),
                "--kubeconfig=" + sandbox.kubeconfig(),
                "--cache-dir=" + folder.resolve("cache"),
                "--namespace=" + OperatorProcess.NAMESPACE));
    command.addAll(List.of(words.split(" ", -1)));
    command.addAll(List.of(arguments));
    return Commands.run(new ProcessBuilder(command));
  }

  String apply(String manifest) throws IOException {
    return kubectl("apply -f", file(manifest));
  }

  String file(String content) throws IOException {
    return Files.writeString(folder.resolve("manifest.yaml"), content).toString();
  }

  CommandResult plugin(String... words) {
    return CommandResult.of(
        Map.of("KUBECONFIG", sandbox.kubeconfig().toString(), "HOME", folder.toString()), words);
  }

  /// Reads an API path; returns a `MissingNode` if it is not found.
  JsonNode get(String path) {
    return JsonMapper.shared().readTree(NullDefaults.text(sandbox.client().raw(path)));
  }

  JsonNode nodeWright(String name) {
    return get(LegacyKind.SKYHOOK.targetPath() + "/" + name);
  }

  JsonNode node(String name) {
    return get("/api/v1/nodes/" + name);
  }

  String events(String fieldSelector) {
    return get("/api/v1/events?fieldSelector=" + fieldSelector)
        .path("items")
        .valueStream()
        .map(event -> event.path("message").stringValue(""))
        .collect(Collectors.joining("\n"));
  }

  int jobs(String label, String value) {
    return sandbox
        .client()
        .batch()
        .v1()
        .jobs()
        .inAnyNamespace()
        .withLabel(label, value)
        .list()
        .getItems()
        .size();
  }

  /// Waits until the value at a JSON pointer into a NodeWright contains `expected`.
  void await(String name, String pointer, String expected) {
    until(
        "%s of %s contains %s".formatted(pointer, name, expected),
        () -> nodeWright(name).at(pointer).toString().contains(expected));
  }

  void until(String what, BooleanSupplier condition) {
    try {
      Await.until(what, Duration.ofMinutes(4), condition);
    } catch (IllegalStateException e) {
      throw new AssertionError(e.getMessage() + "\n" + log(), e);
    }
  }

  String log() {
    try {
      return operator == null ? "" : Files.readString(operator.log());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    if (operator != null) {
      operator.kill();
    }
    sandbox.close();
    FolderRemoval.of(folder);
  }
}
