package io.nodewright.sandbox;

import io.nodewright.sandbox.hollow.HollowStep;
import io.nodewright.sandbox.kubelet.ContainerRuntime.Reporting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The command-line options that `up` and `run` share.
final class SandboxCliOptions {
  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "3",
      description =
          "Number of nodes that run packages, each in its own root directory (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--hollow",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Number of hollow nodes, which simulate their pods (default: ${DEFAULT-VALUE}).")
  private int hollow;

  @Option(
      names = "--hollow-step",
      paramLabel = "MILLISECONDS",
      defaultValue = "100",
      description = "Duration of a step on a hollow node (default: ${DEFAULT-VALUE}).")
  private long hollowStep;

  @Option(
      names = "--label",
      paramLabel = "KEY=VALUE",
      description = "Add a label to every node. Repeatable.")
  private Map<String, String> labels = new TreeMap<>();

  @Option(
      names = "--package",
      paramLabel = "IMAGE=DIR",
      description = "Serve the package in DIR as IMAGE. Repeatable.")
  private Map<String, Path> packages = new TreeMap<>();

  @Option(
      names = "--operator",
      description = "Install the Helm chart in the nodewright namespace and run the operator.")
  private boolean operator;

  @Option(
      names = "--workloads",
      description =
          "Run kube-scheduler. Pods with the image nodewright.local/workload are simulated.")
  private boolean workloads;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Set a chart value, as in Helm. Requires --operator. Repeatable.")
  private List<String> chartValues = new ArrayList<>();

  @Mixin private KubernetesOption kubernetes = new KubernetesOption();

  List<String> chartValues() {
    return chartValues;
  }

  /// Validates the options and converts them to [SandboxOptions] for a sandbox in `folder`.
  SandboxOptions in(Path folder) {
    if (!operator && !chartValues.isEmpty()) {
      throw new IllegalArgumentException("--set requires --operator");
    }
    for (Path source : packages.values()) {
      if (!Files.isDirectory(source)) {
        throw new IllegalArgumentException("--package: " + source + " is not a directory");
      }
    }
    SandboxOptions options =
        SandboxOptions.in(folder)
            .withKubernetes(kubernetes.version())
            .withNodes(nodes)
            .withHollowNodes(hollow)
            .withLabels(labels)
            .withHollow(HollowStep.succeedAfter(Duration.ofMillis(hollowStep)), Reporting.PHASES);
    return workloads ? options.withWorkloads() : options;
  }

  /// Package directories, keyed by image reference.
  Map<String, Path> packages() {
    return packages;
  }

  boolean operator() {
    return operator;
  }
}
