package io.nodewright.cli;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;

/// A sandbox cluster with a running operator.
final class OperatorSandbox implements AutoCloseable {

  private static final String AGENT = "nodewright.local/agent:0.21.0";

  /// Lets the plugin discover the operator, which actually runs as a local process.
  private static final String DEPLOYMENT =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: operator
        namespace: nodewright
        labels: {control-plane: controller-manager, app.kubernetes.io/name: nodewright}
      spec:
        replicas: 0
        selector: {matchLabels: {app: operator}}
        template:
          metadata: {labels: {app: operator}}
          spec: {containers: [{name: manager, image: "example/operator:v0.21.0"}]}
      """;

  private final Path folder;
  private final Sandbox sandbox;
  private final OperatorProcess operator;

  OperatorSandbox(UnaryOperator<SandboxOptions> options) {
    this(options, Map.of());
  }

  /// @param settings the operator's environment variables
  OperatorSandbox(UnaryOperator<SandboxOptions> options, Map<String, String> settings) {
    try {
      folder = Files.createTempDirectory("cli-live");
      sandbox = TestSandboxes.startForOperator(options.apply(SandboxOptions.in(folder)));
      sandbox.images().addAgent(AGENT);
      operator = OperatorProcess.start(sandbox, AGENT, settings);
      sandbox.apply(DEPLOYMENT);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  KubernetesClient client() {
    return sandbox.client();
  }

  Sandbox sandbox() {
    return sandbox;
  }

  OperatorSandbox apply(String yaml) {
    sandbox.apply(yaml);
    return this;
  }

  /// Runs a command line as the administrator.
  CommandResult run(String... words) {
    return CommandResult.of(
        Map.of("KUBECONFIG", sandbox.kubeconfig().toString(), "HOME", folder.toString()), words);
  }

  OperatorSandbox node(String name, UnaryOperator<NodeBuilder> change) {
    client().nodes().withName(name).edit(node -> change.apply(new NodeBuilder(node)).build());
    return this;
  }

  @Override
  public void close() {
    operator.close();
    sandbox.close();
    try {
      FolderRemoval.of(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
