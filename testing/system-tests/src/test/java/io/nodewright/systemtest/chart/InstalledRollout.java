package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/// A cluster with the chart installed, and a rollout of two packages and an interrupt on two nodes.
final class InstalledRollout implements AutoCloseable {
  private static final Path SAMPLES =
      Path.of(System.getProperty("project.root", "../..")).resolve("samples/packages");
  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final Duration SETTLED = Duration.ofSeconds(5);

  private final TestFolder folder = new TestFolder();
  private final String name;
  private final Sandbox sandbox;
  private final ChartInstallation installed;

  /// Starts the cluster and installs the chart.
  ///
  /// @param name of both the operator's namespace and the NodeWright
  InstalledRollout(String name, List<String> helmArguments) throws IOException {
    this.name = name;
    sandbox = Sandbox.start(SandboxOptions.in(folder.path()).withNodes(2).withAudit());
    sandbox.installCrds();
    sandbox.images().addAgent(ChartInstallation.AGENT);
    for (String sample : List.of("kernel-modules", "motd")) {
      sandbox.images().addPackage("nodewright.local/" + sample + ":1.0.0", SAMPLES.resolve(sample));
    }
    installed =
        ChartInstallation.of(new Helm(folder.resolve("helm")), sandbox, name, helmArguments);
  }

  ChartInstallation installation() {
    return installed;
  }

  @Override
  public void close() {
    installed.close();
    sandbox.close();
    folder.close();
  }

  /// Applies the NodeWright, and waits until it is complete and the operator has stopped writing.
  void run() {
    sandbox.apply(
        """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: %s}
      spec:
        packages:
          modules: {version: 1.0.0, image: nodewright.local/kernel-modules, configMap: {modules: overlay}}
          motd:
            version: 1.0.0
            image: nodewright.local/motd
            dependsOn: {modules: 1.0.0}
            interrupt: {type: noop}
            configMap: {message: Hello}
      """
            .formatted(name));
    try {
      until(name + " is complete", () -> status().equals("complete"));
      until("the last events are written", () -> events().size() >= 8);
      awaitSettled();
    } catch (IllegalStateException e) {
      throw new AssertionError(e.getMessage() + "\n" + installed.log(), e);
    }
  }

  void awaitSettled() {
    until(
        "the operator has settled",
        () -> installed.audit().writesSince(Instant.now().minus(SETTLED)).isEmpty());
  }

  /// Deletes the NodeWright, and waits until it is gone.
  void delete() {
    var nodeWright = sandbox.client().resources(NodeWright.class).withName(name);
    nodeWright.delete();
    until(name + " is gone", () -> nodeWright.get() == null);
  }

  private String status() {
    NodeWright stored = sandbox.client().resources(NodeWright.class).withName(name).get();
    return stored == null || stored.getStatus() == null
        ? ""
        : String.valueOf(stored.getStatus().status());
  }

  /// The operator's events whose `regarding` or `related` object is the NodeWright.
  private List<Event> events() {
    return sandbox.client().events().v1().events().inNamespace("default").list().getItems().stream()
        .filter(event -> Keys.REPORTING_CONTROLLER.equals(event.getReportingController()))
        .filter(
            event ->
                event.getRegarding().getName().equals(name)
                    || (event.getRelated() != null && event.getRelated().getName().equals(name)))
        .toList();
  }

  /// Counts events by object kind, reason, action and type. A NodeWright's stage events are listed
  /// without a count, which varies because one event covers all nodes changed in a reconcile.
  String eventSummary() {
    SortedMap<String, Integer> counts = new TreeMap<>();
    for (Event event : events()) {
      counts.merge(
          "%s %s/%s %s"
              .formatted(
                  event.getRegarding().getKind(),
                  event.getReason(),
                  event.getAction(),
                  event.getType().equals("Warning")
                      ? "Warning: " + event.getNote()
                      : event.getType()),
          1,
          Integer::sum);
    }
    StringBuilder text = new StringBuilder();
    counts.forEach(
        (what, count) ->
            text.append(what)
                .append(what.startsWith("NodeWright Apply/") ? "" : " x" + count)
                .append('\n'));
    return text.toString();
  }

  List<Pod> pods() {
    return sandbox.client().pods().inNamespace(name).withLabel(Keys.NAME).list().getItems();
  }

  /// The resources of the package containers, grouped into `stage` and `interrupt`.
  Map<String, Set<String>> resources() {
    Map<String, Set<String>> found = new TreeMap<>();
    for (Pod pod : pods()) {
      boolean interrupt = pod.getMetadata().getLabels().containsKey(Keys.INTERRUPT);
      pod.getSpec().getInitContainers().stream() // the main container does no work
          .map(InstalledRollout::resources)
          .forEach(
              each ->
                  found
                      .computeIfAbsent(interrupt ? "interrupt" : "stage", _ -> new TreeSet<>())
                      .add(each));
    }
    assertNotEquals(Map.of(), found);
    return found;
  }

  private static String resources(Container container) {
    if (container.getResources().getLimits().isEmpty()) {
      return "";
    }
    return "cpu %s to %s, memory %s to %s"
        .formatted(
            container.getResources().getRequests().get("cpu"),
            container.getResources().getLimits().get("cpu"),
            container.getResources().getRequests().get("memory"),
            container.getResources().getLimits().get("memory"));
  }

  private static void until(String what, BooleanSupplier holds) {
    Await.until(what, TIMEOUT, holds);
  }
}
