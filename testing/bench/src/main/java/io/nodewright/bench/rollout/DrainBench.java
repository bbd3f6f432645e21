package io.nodewright.bench.rollout;

import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.ChildProcesses;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `bench drain`: what a rollout costs its workloads, with the real scheduler.
@Command(
    name = "drain",
    description =
        "Count the evictions of each workload, and time a drain under a PodDisruptionBudget.",
    showDefaultValues = true,
    mixinStandardHelpOptions = true)
public final class DrainBench implements Callable<Integer> {
  static final Duration TIMEOUT = Duration.ofMinutes(30);

  @Option(names = "--nodes", description = "Hollow nodes, with a fifth of their capacity free.")
  private int nodes = 60;

  @Override
  public Integer call() throws IOException {
    ResultTable evictions = new ResultTable();
    ResultTable times = new ResultTable();
    SandboxOptions options =
        SandboxOptions.in(Files.createTempDirectory("nodewright-bench"))
            .withHollowNodes(nodes)
            .withWorkloads();
    try (Sandbox sandbox = Sandbox.start(options);
        OperatorProcess _ = ChartRelease.install(sandbox, List.of()).startOperator()) {
      new BudgetedDrain(sandbox).measure(times);
      Process scheduler = startScheduler(sandbox);
      try {
        for (String profile : List.of("spreading", "bin-packing")) {
          for (boolean taint : List.of(false, true)) {
            new EvictionCount(sandbox, profile, taint)
                .measure(nodes, evictions.column(taint ? "taint" : "no taint"));
          }
        }
      } finally {
        scheduler.destroy();
      }
    } finally {
      System.out.print(evictions.table() + "\n" + times.table());
      FolderRemoval.of(options.folder());
    }
    return 0;
  }

  /// The default profile spreads pods. Both get more requests per second than the default.
  private static Process startScheduler(Sandbox sandbox) throws IOException {
    Path config =
        Files.writeString(
            sandbox.folder().resolve("scheduler.yaml"),
            """
      apiVersion: kubescheduler.config.k8s.io/v1
      kind: KubeSchedulerConfiguration
      clientConnection: {kubeconfig: "%s", qps: 200, burst: 400}
      leaderElection: {leaderElect: false}
      profiles:
        - schedulerName: spreading
        - schedulerName: bin-packing
          pluginConfig:
            - name: NodeResourcesFit
              args: {scoringStrategy: {type: MostAllocated, resources: [{name: cpu, weight: 1}]}}
      """
                .formatted(sandbox.kubeconfig()));
    return ChildProcesses.start(
        new ProcessBuilder(
                sandbox.options().provideBinaries().resolve("kube-scheduler").toString(),
                "--config=" + config,
                "--secure-port=0")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD));
  }

  /// Applies a NodeWright whose one package needs a drain.
  ///
  /// @param fields of its spec, in YAML's flow style
  static void startRollout(Sandbox sandbox, String name, String fields) {
    sandbox.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec: {%s, packages: {pkg: {version: 1.0.0, image: nodewright.local/p, interrupt: {type: service, services: [containerd]}}}}
        """
            .formatted(name, fields));
  }

  static void awaitRollout(Sandbox sandbox, String name) {
    Await.until(
        name + " is complete",
        TIMEOUT,
        Duration.ofSeconds(1),
        () ->
            RolloutProgress.read(sandbox.client(), name)
                .filter(RolloutProgress::complete)
                .isPresent());
  }
}
