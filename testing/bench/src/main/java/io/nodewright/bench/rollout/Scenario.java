package io.nodewright.bench.rollout;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The command-line options for what is rolled out, to how many nodes and under which limits.
final class Scenario {

  @Option(names = "--nodes", paramLabel = "N", description = "Hollow nodes.")
  int nodes = 200;

  @Option(
      names = "--nodewrights",
      paramLabel = "N",
      description = "NodeWrights to run in sequence.")
  int nodeWrights = 1;

  @Option(
      names = "--budget",
      paramLabel = "PERCENT",
      description = "Interruption budget; 100 sets none.")
  int budget = 100;

  @Option(names = "--drain", description = "Evict two pods from each node and restart a service.")
  boolean drain;

  @Option(names = "--policy", description = "Add a MaintenancePolicy that selects every node.")
  boolean policy;

  @Option(
      names = "--recheck",
      description = "Recheck every 24h. Afterwards, measure the idle operator and a restart.")
  boolean recheck;

  @Option(
      names = "--memory",
      paramLabel = "MIB",
      description = "Memory limit (default: the chart's for this many nodes).")
  @Nullable Integer memory;

  @Option(
      names = "--jvm-option",
      paramLabel = "OPTION",
      description = "Add an option to the operator's JVM, such as a profiler.")
  @Nullable List<String> jvmOptions;

  @Option(
      names = "--requests",
      description = "Count the operator's requests. The audit log slows the API server.")
  boolean requests;

  Optional<String> problem() {
    if (nodes < 1 || nodeWrights < 1) {
      return Optional.of("--nodes and --nodewrights must be at least 1");
    }
    return budget < 1 || budget > 100
        ? Optional.of("--budget must be from 1 to 100")
        : Optional.empty();
  }

  /// Each NodeWright runs apply and config, plus interrupt and post-interrupt with `--drain`.
  int stagesPerNode() {
    return nodeWrights * (drain ? 4 : 2);
  }

  String lastNodeWright() {
    return "bench-" + nodeWrights;
  }

  int batchSize() {
    return Math.max(1, nodes * budget / 100);
  }

  String nodeWright(int number) {
    return """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: bench-%d}
        spec:
          priority: %d
          %s
          packages:
            pkg:
              version: 1.0.0
              image: nodewright.local/p
              %s
              %s
        """
        .formatted(
            number,
            number,
            budget == 100 ? "" : "interruptionBudget: {percent: %d}".formatted(budget),
            drain ? "interrupt: {type: service, services: [containerd]}" : "",
            recheck ? "recheck: {every: 24h}" : "");
  }

  /// A MaintenancePolicy that never delays a node, so that only the cost of its checks is measured.
  String maintenancePolicy() {
    return """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: MaintenancePolicy
        metadata: {name: bench}
        spec:
          maxUnavailable: %d%%
          topology: {key: topology.kubernetes.io/zone, maxDomains: 3}
          windows: [{schedule: "0 * * * *", duration: 2h, timeZone: Europe/Berlin}]
          healthChecks: [{name: cpus, node: "node.status.allocatable['cpu'] == '8'"}]
        """
        .formatted(budget);
  }
}
