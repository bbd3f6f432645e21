package io.nodewright.sandbox.demo;

import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.Engine;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxNode;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.process.ShutdownSignal;
import io.nodewright.sandbox.process.SourceCheckout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A rollout of the library's `host` package in a temporary sandbox.
final class Demo implements AutoCloseable {

  static final String NODE_WRIGHT = "host-tuning";

  private static final String MANIFEST = "samples/resources/host-tuning.yaml";
  private static final Duration POLL = Duration.ofMillis(500);

  /// Files that must exist on every host after the rollout.
  private static final List<String> HOST_FILES =
      List.of(
          "/etc/security/limits.d/zz-nodewright-host-tuning_tuning.conf",
          "/etc/sysctl.d/zz-nodewright-host-tuning_tuning.conf",
          "/etc/motd.d/50-nodewright-motd");

  private static final Logger LOG = LoggerFactory.getLogger(Demo.class);

  private final Sandbox sandbox;
  private final OperatorProcess operator;
  private final int nodes;
  private final FleetSnapshotReader fleet;
  private final Engine engine = new Engine();

  private Demo(Sandbox sandbox, OperatorProcess operator, int nodes, EngineSettings settings) {
    this.sandbox = sandbox;
    this.operator = operator;
    this.nodes = nodes;
    this.fleet = new FleetSnapshotReader(sandbox.client(), OperatorProcess.NAMESPACE, settings);
  }

  /// Starts the sandbox and the operator, and applies the resource.
  static Demo start(SandboxOptions options, Screen screen) throws IOException {
    Path project = SourceCheckout.root();
    screen.println(
        "Starting a %d-node Kubernetes %s cluster"
            .formatted(options.nodes(), options.kubernetes()));
    Sandbox sandbox = Sandbox.start(options);
    try {
      sandbox.faults().delayPodStatus(Duration.ofSeconds(2)); // merges most pod status writes
      screen.println("Installing the Helm chart");
      ChartRelease release = ChartRelease.install(sandbox, List.of());
      DashboardProcess.start(sandbox).ifPresent(address -> screen.println("Dashboard: " + address));
      screen.println("Starting the operator");
      OperatorProcess operator = release.startOperator();
      screen.println(
          "Applying " + MANIFEST + ": sysctls, a limit and a file, three nodes at a time");
      sandbox.apply(Files.readString(project.resolve(MANIFEST)));
      return new Demo(
          sandbox,
          operator,
          options.nodes(),
          EngineSettings.standard(release.agentImage(), EngineSettings.API_LEVEL));
    } catch (IOException | RuntimeException e) {
      sandbox.close();
      throw e;
    }
  }

  Path kubeconfig() {
    return sandbox.kubeconfig();
  }

  /// Shows the rollout until it ends, and returns what went wrong, if anything.
  Optional<String> watch(Screen screen, Duration timeout, ShutdownSignal shutdown)
      throws InterruptedException {
    Instant deadline = Instant.now().plus(timeout);
    while (!shutdown.received() && operator.alive()) {
      PublishedStatus status =
          NodeWrightViews.of(
                  sandbox.client().resources(NodeWright.class).withName(NODE_WRIGHT).require())
              .status();
      screen.progress(
          Collections.frequency(status.nodeStatus().values(), Status.COMPLETE), nodes, this::table);
      if (status.status() == Status.COMPLETE) {
        List<String> missing = missingFiles();
        return missing.isEmpty()
            ? Optional.empty()
            : Optional.of(
                "The rollout completed, but files are missing: " + String.join(", ", missing));
      }
      if (status.status() == Status.ERRORING) {
        return Optional.of("A package failed.");
      }
      if (Instant.now().isAfter(deadline)) {
        return Optional.of(
            "The rollout timed out after %ds; raise --timeout to wait longer."
                .formatted(timeout.toSeconds()));
      }
      Thread.sleep(POLL);
    }
    return Optional.of("The operator exited.");
  }

  List<String> table() {
    FleetSnapshot seen = fleet.read();
    NodeWrightView view = Objects.requireNonNull(seen.nodeWrights().get(NODE_WRIGHT));
    return RolloutTable.of(seen, view, engine.decide(seen, NODE_WRIGHT, Instant.now())).lines();
  }

  /// Files that a host should have after the rollout and does not, as `node: path`.
  private List<String> missingFiles() {
    List<String> missing = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      SandboxNode node = sandbox.node("node-" + i);
      for (String path : HOST_FILES) {
        if (!Files.isRegularFile(node.file(path))) {
          missing.add(node.name() + ": " + path);
        }
      }
    }
    return missing;
  }

  /// The node's root directory on the local machine.
  Path hostOf(String node) {
    return sandbox.node(node).root();
  }

  /// Creates the operator's AOT cache in the background, so that the next demo starts faster. A
  /// failure is harmless.
  void prepareNext() {
    Thread.ofVirtual()
        .name("prepare-next")
        .start(
            () -> {
              try {
                operator.trainStarts();
              } catch (IOException e) {
                LOG.debug("failed to create the operator's AOT cache", e);
              }
            });
  }

  @Override
  public void close() {
    operator.kill(); // the cluster stops too, so the lease need not be released
    sandbox.close();
  }
}
