package io.nodewright.bench.rollout;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.LogTail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/// Runs and measures one rollout with the operator of an [OperatorBuild].
///
/// The JVM sizes itself for the memory limit as in a container, and the run fails if its peak
/// resident memory exceeds the limit. Unlike a cgroup limit, this check needs no root and counts
/// memory-mapped files.
final class OperatorRun {

  private static final Duration POLL = Duration.ofMillis(500);
  static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(30);
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(10);
  private static final int LOG_BYTES = 2_000;

  private final BenchCluster cluster;
  private final Scenario scenario;
  private final ResultTable.Column results;
  private final int memoryLimit;

  OperatorRun(BenchCluster cluster, Scenario scenario, ResultTable.Column results) {
    this.cluster = cluster;
    this.scenario = scenario;
    this.results = results;
    this.memoryLimit =
        Objects.requireNonNullElse(
            scenario.memory, (int) (cluster.release().limit("memory") / (1 << 20)));
  }

  void measure(OperatorBuild build) throws IOException, InterruptedException {
    Sandbox sandbox = cluster.sandbox();
    List<String> command = build.unpack(sandbox.folder().resolve("operator-image"), jvmOptions());
    try (OperatorProcess operator = cluster.release().startOperatorWith(command)) {
      String token = metricsToken();
      Runnable record = cluster.startMeasuring(Map.of("operator", operator.pid()), results);
      if (scenario.policy) {
        sandbox.apply(scenario.maintenancePolicy());
      }
      for (int number = 1; number <= scenario.nodeWrights; number++) {
        sandbox.apply(
            scenario.readme
                ? build.readmeExample(scenario.lastNodeWright())
                : scenario.nodeWright(number));
      }
      if (scenario.canary) {
        approveCanary();
      }
      StatusStaleness staleness = awaitCompletion(build, operator, token);
      record.run();
      results.put("Jobs per node", (double) cluster.podsStarted() / scenario.nodes);

      if (scenario.longTail) {
        results.put(
            "ideal schedule (s)",
            LongTailDrains.of(scenario.nodes)
                .idealSeconds(scenario.batchSize(), scenario.stagesPerNode()));
      }
      results.put("peak resident memory (MiB)", (double) peakMemory(operator));
      results.put("memory limit (MiB)", memoryLimit);
      results.put(
          "completeNodes stale by at most (s)",
          staleness.worst(
              StatusStaleness.completions(cluster.client(), scenario.lastNodeWright())));
      if (scenario.recheck) {
        new IdleRun(cluster, operator, () -> scrape(operator, token)).measure(results);
      }
      try (Stream<String> log = Files.lines(operator.log())) {
        log.filter(line -> !line.contains("\"level\":\"info\""))
            .limit(10)
            .forEach(line -> System.err.println("operator: " + line));
      }
    }
    if (scenario.requests) {
      Map<String, Integer> requests =
          AuditedRequests.ofOperator(sandbox.folder().resolve("logs/audit.log"));
      int total = requests.values().stream().mapToInt(count -> count).sum();
      results.put("requests per node", (double) total / scenario.nodes);
      requests.forEach((request, count) -> results.put(request, count));
    }
  }

  private void approveCanary() {
    var resource = cluster.client().resources(NodeWright.class).withName(scenario.lastNodeWright());
    Function<NodeWright, String> pending =
        each -> NodeWrightViews.of(each).status().rollout().pendingApproval();
    NodeWright waiting =
        resource.waitUntilCondition(
            each -> each != null && !pending.apply(each).isEmpty(),
            STALL_TIMEOUT.toSeconds(),
            TimeUnit.SECONDS);
    resource.patch(
        PatchContext.of(PatchType.JSON_MERGE),
        "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}"
            .formatted(Keys.APPROVED, pending.apply(waiting)));
  }

  private List<String> jvmOptions() {
    int cpus = (int) Math.ceil(cluster.release().limit("cpu"));
    List<String> options = new ArrayList<>();
    options.add("-XX:MaxRAM=" + memoryLimit + "m");
    options.add(
        "-XX:ActiveProcessorCount=" + Math.min(cpus, Runtime.getRuntime().availableProcessors()));
    options.addAll(NullDefaults.list(scenario.jvmOptions));
    return options;
  }

  private StatusStaleness awaitCompletion(
      OperatorBuild build, OperatorProcess operator, String token)
      throws IOException, InterruptedException {
    RolloutProgress progress = RolloutProgress.NONE;
    Instant advanced = Instant.now();
    Instant nextScrape = advanced.plus(SCRAPE_INTERVAL);
    StatusStaleness staleness = new StatusStaleness();
    while (!progress.complete()) {
      Thread.sleep(POLL);
      long memory = peakMemory(operator);
      Instant now = Instant.now();
      RolloutProgress before = progress;
      progress = RolloutProgress.read(cluster.client(), scenario.lastNodeWright()).orElse(before);
      staleness.shown(before.completeNodes(), Instant.now());
      advanced = progress.equals(before) ? advanced : now;
      if (now.isAfter(advanced.plus(STALL_TIMEOUT))) {
        throw failure(
            operator, "reported no progress for " + STALL_TIMEOUT.toMinutes() + " minutes");
      }
      if (now.isAfter(nextScrape)) {
        nextScrape = now.plus(SCRAPE_INTERVAL);
        Thread.startVirtualThread(() -> scrape(operator, token));
        System.err.printf(
            "%s: %d/%d nodes complete, peak %d MiB%n",
            build.name(), progress.completeNodes(), scenario.nodes, memory);
      }
    }
    return staleness;
  }

  /// The peak resident memory in MiB. Throws if the operator has exited or exceeded its limit.
  private long peakMemory(OperatorProcess operator) throws IOException {
    if (!operator.alive()) {
      throw failure(operator, "exited");
    }
    long peak =
        Files.readAllLines(Path.of("/proc", Long.toString(operator.pid()), "status")).stream()
            .filter(line -> line.startsWith("VmHWM:"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
            .sum();
    if (peak > memoryLimit) {
      operator.kill();
      throw failure(operator, "exceeded its limit of %d MiB (see --memory)".formatted(memoryLimit));
    }
    return peak;
  }

  private static IOException failure(OperatorProcess operator, String what) {
    return new IOException(
        "the operator %s; its log ends:%n%s"
            .formatted(what, LogTail.of(operator.log(), LOG_BYTES)));
  }

  private String metricsToken() {
    cluster
        .sandbox()
        .apply(
            """
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: scraper}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: nodewright-metrics-reader}
        subjects: [{kind: ServiceAccount, name: default, namespace: default}]
        """);
    return cluster
        .client()
        .serviceAccounts()
        .inNamespace("default")
        .withName("default")
        .tokenRequest()
        .getStatus()
        .getToken();
  }

  private static void scrape(OperatorProcess operator, String token) {
    String url = "https://" + operator.metricsAddress() + "/metrics";
    try {
      // Use --insecure, because the metrics server's certificate is self-signed.
      Commands.run(
          new ProcessBuilder(
              "curl", "-fsS", "--insecure", "--noproxy", "*", "--oauth2-bearer", token, url));
    } catch (IOException e) {
      System.err.println("warning: cannot scrape the metrics: " + e.getMessage());
    }
  }
}
