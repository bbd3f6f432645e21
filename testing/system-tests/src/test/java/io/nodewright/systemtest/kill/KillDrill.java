package io.nodewright.systemtest.kill;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.node.NodeStates;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.sandbox.ConflictRetryingEdits;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestOperators;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// Runs scenarios in a sandbox whose operator can be killed at each of its API writes.
final class KillDrill implements AutoCloseable {

  static final List<String> NODES = List.of("node-0", "node-1");

  static final String NODE_WRIGHT = "drill";

  private static final String AGENT = "nodewright.local/agent:0.21.0";
  private static final String OPERATOR_NAMESPACE = OperatorProcess.NAMESPACE;
  private static final String LEASE = "3c22c1ae.nvidia.com";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /// A scenario step ends once its expected state is reached and the operator has not written for
  /// this long. Must exceed the operator's delays for updating statuses and correcting node labels.
  private static final Duration IDLE_TIME = Duration.ofSeconds(5);

  /// How long a step may take without another kill.
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /// A log of each kill and the writes that were in flight.
  private static final Path KILL_LOG = Path.of("target/kill-drill.txt");

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox;
  private final WriteProxy proxy;
  private final KillSchedule kills = new KillSchedule(this::kill, this::log);
  private final OperatorProcess operator;
  private boolean working;

  KillDrill() throws IOException {
    this(NODES.size(), Map.of());
  }

  /// @param settings additional environment variables for the operator
  KillDrill(int nodes, Map<String, String> settings) throws IOException {
    sandbox =
        TestSandboxes.startForOperator(
            SandboxOptions.in(folder.path()).withNodes(nodes).withBackOffScale(0.05));
    sandbox.images().addAgent(AGENT);
    proxy = new WriteProxy(sandbox.clientConfig(), kills);
    Path kubeconfig = folder.resolve("proxied-kubeconfig");
    Files.writeString(kubeconfig, proxy.kubeconfig());
    Map<String, String> environment = new TreeMap<>(settings);
    environment.put("KUBECONFIG", kubeconfig.toString());
    operator = OperatorProcess.start(sandbox, AGENT, environment);
    NODES.forEach(
        node ->
            ConflictRetryingEdits.edit(
                client().nodes().withName(node), KillDrill::withoutNodeWrightMetadata));
    TracingPackages packages = new TracingPackages(sandbox, folder);
    for (String version : List.of("1.0.0", "2.0.0")) {
      packages.add("base", version).add("tool", version).add("slow", version);
    }
  }

  Sandbox sandbox() {
    return sandbox;
  }

  /// Runs a scenario on clean nodes without killing the operator.
  ///
  /// @return the final state, as text
  String runWithoutKills(Scenario scenario) throws IOException, InterruptedException {
    kills.reset();
    log("scenario: " + scenario);
    for (Scenario.Step step : scenario.before()) {
      run(step);
    }
    kills.expect();
    run(scenario.step());
    kills.disarm();
    String left = EndState.of(sandbox);
    clear();
    return left;
  }

  /// Runs a scenario, killing the operator before and after each write. Skips the kills that
  /// earlier runs have made since the last [#runWithoutKills].
  ///
  /// @return the final state, as text
  String runWithKills(Scenario scenario) throws IOException, InterruptedException {
    for (Scenario.Step step : scenario.before()) {
      run(step);
    }
    kills.arm();
    run(scenario.step());
    kills.disarm();
    String left = EndState.of(sandbox);
    clear();
    return left;
  }

  KillSchedule kills() {
    return kills;
  }

  @Override
  public void close() throws IOException {
    kills.disarm();
    operator.close();
    proxy.close();
    sandbox.close();
    folder.close();
  }

  private void run(Scenario.Step step) throws IOException, InterruptedException {
    switch (step.action()) {
      case Scenario.UserAction.Apply(String packages) -> sandbox.apply(nodeWright(packages));
      case Scenario.UserAction.Delete _ -> resource().delete();
      case Scenario.UserAction.Rerun(String name) ->
          NODES.forEach(node -> removePackageState(node, name));
    }
    boolean gone = step.action() instanceof Scenario.UserAction.Delete;
    for (String node : gone ? NODES : List.<String>of()) {
      await("the operator is idle", () -> true);
      unblockUninstall(node);
    }
    await(
        step.records().toString(),
        () -> gone ? resource().get() == null : records().equals(step.records()));
  }

  /// Restarts the operator after each kill, until the condition holds and the operator is idle.
  void await(String what, BooleanSupplier reached) throws IOException, InterruptedException {
    await(what, reached, IDLE_TIME);
  }

  void await(String what, BooleanSupplier reached, Duration idle)
      throws IOException, InterruptedException {
    kills.resetIdleTimer(); // give the operator time to see the change
    Instant end = Instant.now().plus(TIMEOUT);
    while (!leaderReady() || kills.idleTime().compareTo(idle) < 0 || !reached.getAsBoolean()) {
      if (kills.died(POLL_INTERVAL)) {
        restartOperator();
        end = Instant.now().plus(TIMEOUT);
      } else if (!operator.alive() && !kills.operatorDown()) {
        throw new AssertionError("the operator exited unexpectedly; its log:\n" + logTail());
      }
      if (Instant.now().isAfter(end)) {
        throw new AssertionError(
            "stuck before %s\n%s\n%s\n%s"
                .formatted(
                    what, kills.report(), EndState.of(sandbox), TestOperators.diagnostics()));
      }
    }
  }

  /// Whether the operator is ready and is the leader. Resets the idle timer when that becomes true.
  private boolean leaderReady() {
    if (!working && kills.leads() && operator.ready()) {
      working = true;
      kills.resetIdleTimer();
    }
    return working;
  }

  /// Restarts the killed operator. Deletes its lease and resets its back-offs first, so that the
  /// test need not wait for them to expire.
  private void restartOperator() throws IOException {
    proxy.awaitWrites();
    client().leases().inNamespace(OPERATOR_NAMESPACE).withName(LEASE).delete();
    JobBackOffs.reset(client());
    kills.beforeRestart();
    working = false;
    operator.restart();
    log("started again");
  }

  /// Resets the cluster and the hosts for the next run. Deleting the NodeWright is not enough:
  /// nodes keep the state of packages that cannot be uninstalled.
  private void clear() throws IOException, InterruptedException {
    for (String node : NODES) {
      unblockUninstall(node);
    }
    if (resource().get() != null) {
      run(new Scenario.Step(new Scenario.UserAction.Delete(), List.of()));
    }
    Await.until(
        "the resource's Jobs and ConfigMaps are deleted",
        Duration.ofSeconds(30),
        () ->
            client().batch().v1().jobs().inNamespace(OPERATOR_NAMESPACE).list().getItems().isEmpty()
                && client()
                    .configMaps()
                    .inNamespace(OPERATOR_NAMESPACE)
                    .withLabel(Keys.NAME)
                    .list()
                    .getItems()
                    .isEmpty());
    for (String node : NODES) {
      for (String trace : TracingPackages.HOST_DIRECTORIES) {
        FolderRemoval.of(sandbox.node(node).file(trace));
      }
      ConflictRetryingEdits.edit(
          client().nodes().withName(node), KillDrill::withoutNodeWrightMetadata);
    }
  }

  /// Lets the uninstall of the package `slow` finish on `node`.
  private void unblockUninstall(String node) throws IOException {
    Path go = sandbox.node(node).file(TracingPackages.UNBLOCK_FILE);
    Files.createDirectories(go.getParent());
    Files.writeString(go, "");
  }

  /// Removes NodeWright's labels and annotations. Keeps one unrelated annotation, because real
  /// nodes always have some.
  private static Node withoutNodeWrightMetadata(Node node) {
    Map<String, String> annotations = new TreeMap<>(Map.of("somebody", "else"));
    annotations.putAll(NullDefaults.map(node.getMetadata().getAnnotations()));
    annotations.keySet().removeIf(key -> key.startsWith(Keys.PREFIX));
    node.getMetadata().setAnnotations(annotations);
    node.getMetadata().getLabels().keySet().removeIf(key -> key.startsWith(Keys.PREFIX));
    return node;
  }

  private void log(String line) {
    try {
      Files.writeString(
          KILL_LOG,
          "%s %s%n".formatted(Instant.now().truncatedTo(ChronoUnit.MILLIS), line),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void kill() {
    operator.kill();
  }

  /// The package states on the nodes, or a description of the mismatch if the nodes differ.
  private List<String> records() {
    List<List<String>> all = NODES.stream().map(this::records).distinct().toList();
    return all.size() == 1 ? all.getFirst() : List.of("they differ: " + all);
  }

  private List<String> records(String node) {
    return switch (state(node)) {
      case NodeState.Known known ->
          known.entries().values().stream()
              .map(
                  record ->
                      "%s %s %s"
                          .formatted(record.ref(), record.stage().word(), record.state().word()))
              .toList();
      case NodeState.Unreadable(String problem) -> List.of(problem);
    };
  }

  private NodeState state(String node) {
    Map<String, String> annotations =
        client().nodes().withName(node).get().getMetadata().getAnnotations();
    return NodeStates.read(annotations.getOrDefault(Keys.nodeState(NODE_WRIGHT), "{}"));
  }

  private void removePackageState(String node, String name) {
    if (!(state(node) instanceof NodeState.Known known)) {
      throw new AssertionError(node + " has no record that can be read");
    }
    SortedMap<PackageRef, PackageRecord> left = new TreeMap<>(known.entries());
    left.keySet().removeIf(ref -> ref.name().equals(name));
    String text = NodeStates.write(new NodeState.Known(left));
    ConflictRetryingEdits.edit(
        client().nodes().withName(node),
        stored ->
            stored.toBuilder()
                .editMetadata()
                .addToAnnotations(Keys.nodeState(NODE_WRIGHT), text)
                .endMetadata()
                .build());
  }

  private Resource<NodeWright> resource() {
    return client().resources(NodeWright.class).withName(NODE_WRIGHT);
  }

  private KubernetesClient client() {
    return sandbox.client();
  }

  private String logTail() throws IOException {
    List<String> lines = Files.readAllLines(operator.log());
    return String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
  }

  private static String nodeWright(String packages) {
    return """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec: {packages: {%s}}
        """
        .formatted(NODE_WRIGHT, packages);
  }
}
