package io.nodewright.bench.rollout;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

  @Option(names = "--packages", paramLabel = "N", description = "Packages in each NodeWright.")
  int packages = 1;

  @Option(
      names = "--budget",
      paramLabel = "PERCENT",
      description = "Interruption budget; 100 sets none.")
  int budget = 100;

  @Option(names = "--drain", description = "Evict two pods from each node and restart a service.")
  boolean drain;

  @Option(
      names = "--long-tail",
      description = "With --drain: most pods end in seconds, and a few take minutes.")
  boolean longTail;

  @Option(names = "--rolling", description = "Use the Rolling strategy instead of batches.")
  boolean rolling;

  @Option(names = "--least-disruptive", description = "Order the nodes by their workloads.")
  boolean leastDisruptive;

  @Option(
      names = "--readme",
      description =
          "Roll out the README's example, to hosts that already have its kernel argument.")
  boolean readme;

  @Option(
      names = "--canary",
      description = "Set pauseAt: [1] and onFailure: Stop, and approve the canary.")
  boolean canary;

  @Option(
      names = "--job-limit",
      paramLabel = "N",
      description = "Keep only this many succeeded Jobs.")
  @Nullable Integer jobLimit;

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
    if (nodes < 1 || nodeWrights < 1 || packages < 1) {
      return Optional.of("--nodes, --nodewrights and --packages must be at least 1");
    }
    if (longTail && (!drain || nodeWrights > 1 || packages > 1)) {
      return Optional.of("--long-tail needs --drain, one NodeWright and one package");
    }
    if (readme
        && (drain
            || rolling
            || leastDisruptive
            || canary
            || recheck
            || budget < 100
            || nodeWrights * packages > 1)) {
      return Optional.of("--readme takes no option that changes the NodeWright");
    }
    if (canary && nodeWrights > 1) {
      return Optional.of("--canary needs one NodeWright");
    }
    return budget < 1 || budget > 100
        ? Optional.of("--budget must be from 1 to 100")
        : Optional.empty();
  }

  /// The number of Jobs on each node. Each package runs the apply and config stages. `--drain` adds
  /// a post-interrupt stage per package, and one interrupt per NodeWright.
  int stagesPerNode() {
    return nodeWrights * (drain ? 3 * packages + 1 : 2 * packages);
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
          %s
          packages: {%s}
        """
        .formatted(
            number,
            number,
            budget == 100 ? "" : "interruptionBudget: {percent: %d}".formatted(budget),
            rolling || leastDisruptive || canary
                ? "rollout: {strategy: %s, nodeOrder: %s%s}"
                    .formatted(
                        rolling ? "Rolling" : "Batches",
                        leastDisruptive ? "LeastDisruptive" : "Name",
                        canary ? ", pauseAt: [1], onFailure: Stop" : "")
                : "",
            IntStream.rangeClosed(1, packages)
                .mapToObj(this::pkg)
                .collect(Collectors.joining(", ")));
  }

  private String pkg(int number) {
    return "p%d-pkg: {version: 1.0.0, image: nodewright.local/p%s%s}"
        .formatted(
            number,
            drain ? ", interrupt: {type: service, services: [containerd]}" : "",
            recheck ? ", recheck: {every: 24h}" : "");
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
