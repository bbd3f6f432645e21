package io.nodewright.sandbox;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A NodeWright on four sandbox hosts, and two changes to it that fail: a version whose upgrade
/// fails on the third node, and a config that makes a node fail its health check.
public final class FailingChange implements AutoCloseable {
  public static final String NAME = "app";
  public static final List<String> NODES = List.of("node-0", "node-1", "node-2", "node-3");

  private static final String DIRECTORY = "/etc/app";
  private static final String BREAKS_UPGRADE = "/etc/breaks-upgrade";
  private static final List<String> MODES =
      List.of("apply", "upgrade", "config", "post-interrupt", "uninstall");

  /// The script of every step. Each version creates a file that only its own uninstall removes.
  private static final String SCRIPT =
      """
      #!/bin/bash
      set -e
      mkdir -p /etc/app
      case $1 in
        apply | upgrade)
          echo VERSION >/etc/app/version
          touch /etc/app/only-in-VERSION
          if [ "$1" = upgrade ] && [ -e /etc/breaks-upgrade ]; then echo no space left >&2; exit 3; fi ;;
        config) rm -rf /etc/app/config; cp -rL "$SKYHOOK_DIR/configmaps" /etc/app/config ;;
        uninstall) rm -rf /etc/app/version /etc/app/only-in-VERSION /etc/app/config ;;
      esac
      """;

  private static final String POLICY =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: MaintenancePolicy
      metadata: {name: health}
      spec:
        maxUnavailable: 1
        healthTimeout: 5s
        uncordon: AfterHealthy
        healthChecks: [{name: app, node: "!('unhealthy' in node.metadata.labels)"}]
      """;

  private final Sandbox sandbox;
  private final ScheduledExecutorService detector = Executors.newSingleThreadScheduledExecutor();
  private final Map<String, Boolean> unhealthy = new HashMap<>();

  /// Adds the package's images, and starts labelling the nodes whose host has the bad config.
  @SuppressWarnings("FutureReturnValueIgnored") // a detector that stops makes the test time out
  public FailingChange(Sandbox sandbox, Path folder) throws IOException {
    this.sandbox = sandbox;
    for (String version : List.of("1.0.0", "2.0.0")) {
      Path source =
          Files.createDirectories(folder.resolve("app-" + version).resolve("skyhook_dir"));
      Files.writeString(source.resolve("run.sh"), SCRIPT.replace("VERSION", version));
      Files.writeString(source.resolveSibling("config.json"), packageConfig(version));
      sandbox
          .images()
          .addPackage("nodewright.local/app:" + version, source.resolve("..").normalize());
    }
    Files.writeString(sandbox.node(NODES.get(2)).file(BREAKS_UPGRADE), "");
    detector.scheduleWithFixedDelay(
        () -> NODES.forEach(this::detect), 0, 100, TimeUnit.MILLISECONDS);
  }

  public void addHealthCheck() {
    sandbox.apply(POLICY);
  }

  /// The NodeWright's YAML. A change to its config reboots the node.
  ///
  /// @param bad whether to add the key `bad.conf`, which makes nodes fail the health check
  /// @param fields further fields of the package, in YAML flow style
  public static String manifest(String version, boolean bad, String rollout, String fields) {
    return """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: app}
        spec:
          interruptionBudget: {count: 1}
          rollout: {%s}
          packages:
            app: {version: %s, image: nodewright.local/app, uninstall: {enabled: true}, %s,
              configMap: {main.conf: "a < b && c\\nd\\n"%s}, configInterrupts: {"*.conf": {type: reboot}}}
        """
        .formatted(
            rollout,
            version,
            fields.isEmpty() ? "stageTimeout: 1h" : fields,
            bad ? ", bad.conf: x" : "");
  }

  /// The content of every file of the package, by node and path.
  public SortedMap<String, String> files() throws IOException {
    SortedMap<String, String> files = new TreeMap<>();
    for (String node : NODES) {
      Path root = sandbox.node(node).file(DIRECTORY);
      try (Stream<Path> all = Files.walk(root)) {
        for (Path file : all.filter(Files::isRegularFile).toList()) {
          files.put(node + " " + root.relativize(file), Files.readString(file));
        }
      }
    }
    return files;
  }

  public List<String> cordoned() {
    return NODES.stream()
        .filter(
            node ->
                Boolean.TRUE.equals(
                    sandbox.client().nodes().withName(node).require().getSpec().getUnschedulable()))
        .toList();
  }

  /// The node's boot ID and the UIDs of its Jobs, which change if any work is done there.
  public Set<String> traces(String node) {
    Set<String> traces = new TreeSet<>();
    traces.add(bootId(node));
    sandbox
        .client()
        .batch()
        .v1()
        .jobs()
        .inNamespace(OperatorProcess.NAMESPACE)
        .withLabel(Keys.NODE, node)
        .list()
        .getItems()
        .forEach(job -> traces.add(job.getMetadata().getUid()));
    return traces;
  }

  public String bootId(String node) {
    return sandbox.client().nodes().withName(node).require().getStatus().getNodeInfo().getBootID();
  }

  private void detect(String node) {
    boolean bad = Files.exists(sandbox.node(node).file(DIRECTORY + "/config/bad.conf"));
    if (bad != unhealthy.getOrDefault(node, false)) {
      sandbox
          .client()
          .nodes()
          .withName(node)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"metadata\":{\"labels\":{\"unhealthy\":%s}}}"
                  .formatted(bad ? "\"true\"" : "null"));
      unhealthy.put(node, bad);
    }
  }

  private static String packageConfig(String version) {
    String step =
        """
        "%1$s":[{"name":"%1$s","path":"run.sh","arguments":["%1$s"],"returncodes":[0],"on_host":true,"idempotence":true,"upgrade_step":false}]""";
    String modes =
        MODES.stream()
            .flatMap(mode -> Stream.of(mode, mode + "-check"))
            .map(step::formatted)
            .collect(Collectors.joining(","));
    return """
        {"schema_version":"v1","root_dir":"/","package_name":"app","package_version":"%s","expected_config_files":[],"modes":{%s}}
        """
        .formatted(version, modes);
  }

  @Override
  public void close() {
    detector.shutdownNow();
  }
}
