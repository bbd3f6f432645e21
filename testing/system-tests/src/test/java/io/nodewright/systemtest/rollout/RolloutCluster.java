package io.nodewright.systemtest.rollout;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.ConflictRetryingEdits;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/// A sandbox with the operator and the agent of this build, for one test class.
final class RolloutCluster implements AutoCloseable {

  static final String AGENT = "nodewright.local/agent:0.21.0";
  private static final Duration TIMEOUT = Duration.ofMinutes(8);

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox;
  private final OperatorProcess operator;

  /// Starts the sandbox and the operator.
  ///
  /// @param settings additional environment variables for the operator
  RolloutCluster(UnaryOperator<SandboxOptions> options, Map<String, String> settings)
      throws IOException {
    sandbox = TestSandboxes.startForOperator(options.apply(SandboxOptions.in(folder.path())));
    sandbox.images().addAgent(AGENT);
    operator = OperatorProcess.start(sandbox, AGENT, settings);
  }

  /// The root of the checkout.
  static Path project() {
    return Path.of(System.getProperty("project.root", "../.."));
  }

  Sandbox sandbox() {
    return sandbox;
  }

  OperatorProcess operator() {
    return operator;
  }

  KubernetesClient client() {
    return sandbox.client();
  }

  /// Adds a package from `samples/packages` as an image.
  RolloutCluster sample(String name, String version) throws IOException {
    sandbox
        .images()
        .addPackage(
            "nodewright.local/" + name + ":" + version,
            project().resolve("samples/packages").resolve(name));
    return this;
  }

  /// Adds a package image with version 1.0.0.
  ///
  /// @param files the file contents, keyed by path relative to the package directory
  RolloutCluster image(String name, Map<String, String> files) throws IOException {
    return image(name, "1.0.0", files);
  }

  RolloutCluster image(String name, String version, Map<String, String> files) throws IOException {
    Path source = folder.resolve("packages").resolve(name + "-" + version);
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = source.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
    sandbox.images().addPackage("nodewright.local/" + name + ":" + version, source);
    return this;
  }

  RolloutCluster apply(String yaml) {
    sandbox.apply(yaml);
    return this;
  }

  RolloutCluster label(String node, String key, String value) {
    ConflictRetryingEdits.edit(client().nodes().withName(node), n -> labelled(n, key, value));
    return this;
  }

  RolloutCluster annotate(String node, String key, String value) {
    ConflictRetryingEdits.edit(client().nodes().withName(node), n -> annotated(n, key, value));
    return this;
  }

  PublishedStatus status(String nodeWright) {
    NodeWright stored = client().resources(NodeWright.class).withName(nodeWright).get();
    return stored == null ? PublishedStatus.NONE : NodeWrightViews.of(stored).status();
  }

  Optional<Condition> condition(String nodeWright, String type) {
    return status(nodeWright).conditions().stream()
        .filter(condition -> condition.type().equals(type) && !condition.deprecatedTwin())
        .findFirst();
  }

  RolloutCluster await(String nodeWright, Status wanted) {
    until(nodeWright + " is " + wanted.word(), () -> status(nodeWright).status() == wanted);
    return this;
  }

  RolloutCluster awaitNode(String nodeWright, String node, Status wanted) {
    until(
        node + " is " + wanted.word() + " for " + nodeWright,
        () -> status(nodeWright).nodeStatus().get(node) == wanted);
    return this;
  }

  /// Waits for a condition. Keeps polling while the API server is unavailable.
  void until(String what, BooleanSupplier holds) {
    try {
      Await.until(what, TIMEOUT, () -> answered(holds));
    } catch (IllegalStateException e) {
      throw new AssertionError(e.getMessage(), e);
    }
  }

  private static boolean answered(BooleanSupplier holds) {
    try {
      return holds.getAsBoolean();
    } catch (KubernetesClientException e) {
      return false; // the API server is unavailable; poll again
    }
  }

  /// The messages of the events with this reason on the given object.
  List<String> notes(String kind, String name, String reason) {
    return client().events().v1().events().inNamespace("default").list().getItems().stream()
        .filter(event -> event.getReason().equals(reason))
        .filter(event -> event.getRegarding().getKind().equals(kind))
        .filter(event -> event.getRegarding().getName().equals(name))
        .map(Event::getNote)
        .toList();
  }

  private static Node labelled(Node node, String key, String value) {
    return node.toBuilder().editMetadata().addToLabels(key, value).endMetadata().build();
  }

  private static Node annotated(Node node, String key, String value) {
    return node.toBuilder().editMetadata().addToAnnotations(key, value).endMetadata().build();
  }

  @Override
  public void close() {
    operator.close();
    sandbox.close();
    folder.close();
  }
}
