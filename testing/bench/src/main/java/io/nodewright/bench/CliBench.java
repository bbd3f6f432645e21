package io.nodewright.bench;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Measures how long the packaged kubectl plugin takes to start, and to list many nodes. The nodes
/// are only API objects, without kubelets, each with a state annotation for two packages.
@Command(
    name = "cli",
    description = "Measure the packaged plugin's startup and node listing.",
    mixinStandardHelpOptions = true)
final class CliBench implements Callable<Integer> {

  private static final int WRITERS = 16;
  private static final int STABLE_RUNS = 4;
  private static final double FASTER = 0.95;
  private static final String PREFIX = "nodewright.nvidia.com/";
  private static final String RECORD =
      """
      {"grub|1.4.0":{"name":"grub","version":"1.4.0","image":"example/grub","stage":"config",\
      "state":"complete","restarts":0},"sysctl|2.0.1":{"name":"sysctl","version":"2.0.1",\
      "image":"example/sysctl","stage":"config","state":"complete","restarts":0}}\
      """;
  private static final String NODE_WRIGHT =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: tune, annotations: {nodewright.nvidia.com/version: v0.21.0}}
      spec:
        nodeSelectors: {matchLabels: {pool: gpu}}
        packages:
          grub: {version: 1.4.0, image: example/grub}
          sysctl: {version: 2.0.1, image: example/sysctl}
      """;

  @Option(
      names = "--nodes",
      defaultValue = "5000",
      description = "Nodes in the cluster (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--runs",
      defaultValue = "5",
      description = "Runs of each command (default: ${DEFAULT-VALUE}).")
  private int runs;

  @Mixin private final PluginOption plugin = new PluginOption();

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    if (!plugin.check()) {
      return 1;
    }
    Path executable = plugin.executable();
    Path folder = Files.createTempDirectory("nodewright-bench");
    System.out.printf("%-40s %12s %14s %10s%n", "", "best wall", "CPU", "resident");
    CliRun alone = new CliRun(executable, folder.resolve("no-kubeconfig"));
    measure(alone, "version", "--client-only");
    measure(alone, "--help");
    try (Sandbox sandbox = Sandbox.start(SandboxOptions.in(folder))) {
      sandbox.installCrds();
      sandbox.apply(NODE_WRIGHT);
      register(sandbox);
      CliRun measured = new CliRun(executable, sandbox.kubeconfig());
      settle(measured);
      measure(measured, "node", "status");
      measure(measured, "node", "status", "-o", "wide");
      measure(measured, "node", "list", "--nodewright", "tune");
      measure(measured, "__complete", "pause", "");
    } finally {
      FolderRemoval.of(folder);
    }
    return 0;
  }

  private void register(Sandbox sandbox) throws InterruptedException, ExecutionException {
    List<Future<Node>> made = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(WRITERS)) {
      for (int number = 0; number < nodes; number++) {
        Node node = node("node-%05d".formatted(number));
        made.add(threads.submit(() -> sandbox.client().resource(node).create()));
      }
    }
    for (Future<Node> each : made) {
      each.get();
    }
  }

  private static Node node(String name) {
    return new NodeBuilder()
        .withNewMetadata()
        .withName(name)
        .addToLabels("pool", "gpu")
        .addToAnnotations(PREFIX + "nodeState_tune", RECORD)
        .addToAnnotations(PREFIX + "status_tune", "complete")
        .endMetadata()
        .build();
  }

  /// Waits until the API server is no longer busy with the newly created nodes. Detects this by
  /// repeating a command until it stops getting faster.
  private static void settle(CliRun measured) throws IOException, InterruptedException {
    long best = Long.MAX_VALUE;
    for (int alike = 0; alike < STABLE_RUNS; ) {
      long took = measured.once("node", "status").wallMillis();
      alike = took < best * FASTER ? 0 : alike + 1;
      best = Math.min(best, took);
    }
  }

  private void measure(CliRun measured, String... words) throws IOException, InterruptedException {
    measured.once(words); // warms the page cache
    CliRun.Cost best = measured.once(words);
    long resident = best.residentMib();
    for (int run = 1; run < runs; run++) {
      CliRun.Cost cost = measured.once(words);
      resident = Math.max(resident, cost.residentMib());
      best = cost.wallMillis() < best.wallMillis() ? cost : best;
    }
    System.out.printf(
        "%-40s %9d ms %11d ms %6d MiB%n",
        String.join(" ", words), best.wallMillis(), best.cpuMillis(), resident);
  }
}
