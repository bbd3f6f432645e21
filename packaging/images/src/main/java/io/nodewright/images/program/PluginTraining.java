package io.nodewright.images.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Runs the kubectl plugin's AOT training against a fake cluster with one NodeWright. Called by
/// `tools/dist.sh`.
public final class PluginTraining {

  private static final int NODES = 500;
  private static final String NODE_PATH = "/api/v1/nodes/";

  private static final String NODEWRIGHT =
      """
      {"apiVersion":"nodewright.nvidia.com/v1alpha1","kind":"NodeWright","metadata":{"name":"tune",
      "uid":"u","resourceVersion":"7","generation":1,"annotations":{"nodewright.nvidia.com/version":"v0.21.0"}},
      "spec":{"nodeSelectors":{"matchLabels":{"pool":"gpu"}},"packages":{"grub":{"version":"1.4.0",
      "image":"example/grub","interrupt":{"type":"reboot"}},"sysctl":{"version":"2.0.1","image":"example/sysctl",
      "dependsOn":{"grub":"1.4.0"},"configMap":{"a":"b"}}}},"status":{"status":"in_progress",
      "completeNodes":"1/2","nodeStatus":{"node-1":"in_progress"},"nodeOrder":{"node-1":1},
      "nodePriority":{"node-1":"2026-01-01T00:00:00Z"},"compartmentStatuses":{"__default__":{"matched":2,
      "ceiling":1,"inProgress":1,"completed":1,"progressPercent":50,"batchState":{"currentBatch":1}}}}}
      """;

  private PluginTraining() {}

  /// Runs `command` with `KUBECONFIG` set, and exits with its exit code.
  public static void main(String[] command) throws IOException, InterruptedException {
    Path kubeconfig = Files.createTempFile("nodewright", ".kubeconfig");
    int exitCode;
    try (TrainingApiServer server = new TrainingApiServer(PluginTraining::object)) {
      Files.writeString(kubeconfig, server.certificateKubeconfig());
      ProcessBuilder plugin = new ProcessBuilder(command).inheritIO();
      plugin.environment().put("KUBECONFIG", kubeconfig.toString());
      exitCode = plugin.start().waitFor();
    } finally {
      Files.delete(kubeconfig);
    }
    System.exit(exitCode);
  }

  private static Optional<String> object(String path) {
    return switch (path) {
      case "/apis" ->
          Optional.of(
              "{\"kind\":\"APIGroupList\",\"groups\":[{\"name\":\"nodewright.nvidia.com\"}]}");
      case "/apis/nodewright.nvidia.com/v1alpha1/nodewrights/tune" -> Optional.of(NODEWRIGHT);
      case "/apis/nodewright.nvidia.com/v1alpha1/nodewrights" ->
          Optional.of(TrainingApiServer.list(NODEWRIGHT));
      case "/api/v1/nodes" ->
          Optional.of(
              TrainingApiServer.list(
                  IntStream.range(0, NODES)
                      .mapToObj(i -> node("node-" + i))
                      .collect(Collectors.joining(","))));
      default ->
          path.startsWith(NODE_PATH)
              ? Optional.of(node(path.substring(NODE_PATH.length())))
              : Optional.empty();
    };
  }

  private static String node(String name) {
    return """
        {"metadata":{"name":"%s","uid":"u-%s","resourceVersion":"5","labels":{"pool":"gpu"},"annotations":{
        "nodewright.nvidia.com/status_tune":"in_progress","nodewright.nvidia.com/nodeState_tune":"{\\"grub|1.4.0\\":
        {\\"name\\":\\"grub\\",\\"version\\":\\"1.4.0\\",\\"image\\":\\"example/grub\\",\\"stage\\":\\"config\\",
        \\"state\\":\\"complete\\",\\"restarts\\":1,\\"interruptPending\\":true}}"}},"spec":{"unschedulable":true},
        "status":{"addresses":[{"type":"Hostname","address":"%s"}],"conditions":[{"type":"Ready","status":"True"}]}}
        """
        .replace("\n", "")
        .formatted(name, name, name);
  }
}
