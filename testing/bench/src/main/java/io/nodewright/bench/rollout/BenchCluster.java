package io.nodewright.bench.rollout;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.kubelet.ContainerRuntime.Reporting;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A local test cluster ([Sandbox]) with a build's Helm chart installed, and with the scenario's
/// nodes and workloads.
final class BenchCluster implements AutoCloseable {

  private final StageTimes stages;
  private final Sandbox sandbox;
  private final ChartRelease release;

  BenchCluster(Scenario scenario, OperatorBuild build) throws IOException {
    System.err.printf("starting a cluster with %d nodes%n", scenario.nodes);
    stages = new StageTimes();
    SandboxOptions options =
        SandboxOptions.in(Files.createTempDirectory("nodewright-bench"))
            .withHollowNodes(scenario.nodes)
            .withHollow(stages, Reporting.PHASES);
    sandbox = Sandbox.start(scenario.requests ? options.withAudit() : options);
    try {
      new ClusterPopulator(sandbox.client()).create(scenario);
      List<String> values = new ArrayList<>();
      values.add("estimatedNodeCount=" + scenario.nodes);
      values.add("estimatedPackageCount=" + scenario.nodeWrights * scenario.packages);
      if (scenario.jobLimit != null) {
        values.add("controllerManager.manager.env.jobSucceededLimit=" + scenario.jobLimit);
      }
      release = ChartRelease.install(sandbox, build.chart(), values);
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  Sandbox sandbox() {
    return sandbox;
  }

  KubernetesClient client() {
    return sandbox.client();
  }

  /// How many pods have started so far, on all nodes.
  int podsStarted() {
    return stages.pods();
  }

  ChartRelease release() {
    return release;
  }

  /// Starts measuring, and returns a task that records the wall time and CPU used since.
  ///
  /// @param others the PIDs of processes to measure besides the cluster's, keyed by name
  Runnable startMeasuring(Map<String, Long> others, ResultTable.Column results) {
    Map<String, Long> pids = new LinkedHashMap<>(others);
    pids.putAll(sandbox.controlPlane().processes());
    pids.put("kubelets and benchmark", ProcessHandle.current().pid());
    List<Runnable> readings = new ArrayList<>();
    pids.forEach(
        (name, pid) -> {
          double before = cpuSeconds(pid);
          readings.add(() -> results.put("CPU, " + name + " (s)", cpuSeconds(pid) - before));
        });
    long start = System.nanoTime();
    return () -> {
      results.put("wall time (s)", (System.nanoTime() - start) / 1e9);
      readings.forEach(Runnable::run);
      results.put("wait between stages, median (s)", stages.gap(50));
      results.put("wait between stages, p99 (s)", stages.gap(99));
    };
  }

  static double cpuSeconds(long pid) {
    return ProcessHandle.of(pid)
            .flatMap(process -> process.info().totalCpuDuration())
            .orElseThrow(() -> new IllegalStateException("process " + pid + " has exited"))
            .toMillis()
        / 1e3;
  }

  @Override
  public void close() throws IOException {
    sandbox.close();
    FolderRemoval.of(sandbox.folder());
  }
}
