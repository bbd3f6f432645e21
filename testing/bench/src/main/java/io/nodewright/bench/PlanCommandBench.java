package io.nodewright.bench;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Times `kubectl nodewright plan` for an install that drains and reboots every node. Nodes and
/// pods are objects in a real API server, without kubelets.
@Command(
    name = "plan",
    description = "Measure the packaged plugin's preview of a rollout.",
    mixinStandardHelpOptions = true)
final class PlanCommandBench implements Callable<Integer> {
  private static final int WRITERS = 16;

  @Option(
      names = "--nodes",
      split = ",",
      defaultValue = "1000,5000",
      description = "Cluster sizes (default: ${DEFAULT-VALUE}).")
  private List<Integer> sizes = new ArrayList<>();

  @Option(
      names = "--budgets",
      split = ",",
      defaultValue = "10%,1%,10,2",
      description = "Budgets, as percentages or counts (default: ${DEFAULT-VALUE}).")
  private List<String> budgets = new ArrayList<>();

  @Option(
      names = "--pods",
      defaultValue = "2",
      description = "Pods per node (default: ${DEFAULT-VALUE}).")
  private int pods;

  @Option(
      names = "--runs",
      defaultValue = "3",
      description = "Runs of each case (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Mixin private final PluginOption plugin = new PluginOption();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!plugin.check()) {
      return 1;
    }
    Path executable = plugin.executable();
    Path folder = Files.createTempDirectory("nodewright-bench");
    try (Sandbox sandbox = Sandbox.start(SandboxOptions.in(folder))) {
      sandbox.installCrds();
      System.out.println("Target: 5 s for 1,000 nodes, and 20 s for 5,000");
      System.out.printf(
          "%6s %7s %12s %12s %10s%n", "nodes", "budget", "best wall", "CPU", "resident");
      int registered = 0;
      for (int size : new TreeSet<>(sizes)) {
        registered +=
            IntStream.range(registered, size)
                .boxed()
                .gather(Gatherers.mapConcurrent(WRITERS, number -> register(sandbox, number)))
                .toList()
                .size();
        for (String budget : budgets) {
          measure(
              new CliRun(executable, sandbox.kubeconfig()),
              folder.resolve("tune.yaml"),
              size,
              budget);
        }
      }
    } finally {
      FolderRemoval.of(folder);
    }
    return 0;
  }

  private Node register(Sandbox sandbox, int number) {
    String name = "node-%05d".formatted(number);
    Node node =
        new NodeBuilder()
            .withNewMetadata()
            .withName(name)
            .addToLabels("pool", "gpu")
            .endMetadata()
            .build();
    sandbox.client().resource(node).create();
    for (int i = 0; i < pods; i++) {
      Pod pod =
          new PodBuilder()
              .withNewMetadata()
              .withNamespace("default")
              .withName(name + "-" + i)
              .endMetadata()
              .withNewSpec()
              .withNodeName(name)
              .addNewContainer()
              .withName("app")
              .withImage("example/app")
              .endContainer()
              .endSpec()
              .build();
      sandbox.client().resource(pod).create();
    }
    return node;
  }

  private void measure(CliRun plugin, Path file, int size, String budget)
      throws IOException, InterruptedException {
    String field = budget.endsWith("%") ? "percent: " : "count: ";
    Files.writeString(
        file,
        """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: tune}
      spec:
        nodeSelectors: {matchLabels: {pool: gpu}}
        interruptionBudget: {%s}
        additionalTolerations: [{operator: Exists}] # nodes without a kubelet are tainted
        podNonInterruptLabels: {matchLabels: {workload: training}}
        packages:
          grub: {version: 1.4.0, image: example/grub, interrupt: {type: reboot}}
          sysctl: {version: 2.0.1, image: example/sysctl}
      """
            .formatted(field + budget.replace("%", "")));
    List<CliRun.Cost> costs = new ArrayList<>();
    do {
      costs.add(plugin.once("plan", "-f", file.toString()));
    } while (costs.size() < runs);
    CliRun.Cost best = Collections.min(costs, Comparator.comparingLong(CliRun.Cost::wallMillis));
    System.out.printf(
        "%6d %7s %9d ms %9d ms %6d MiB%n",
        size, budget, best.wallMillis(), best.cpuMillis(), best.residentMib());
  }
}
