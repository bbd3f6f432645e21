package io.nodewright.cli;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// A real API server with the CRDs but no operator, so nothing changes what a test writes. All
/// tests share it, and each begins with [#clean()].
final class ApiServerFixture implements AutoCloseable {

  /// The name of the NodeWright that [#clean()] creates.
  static final String TUNE = "kernel-tune";

  static final String STATE =
      """
      {"grub|1.4.0":{"name":"grub","version":"1.4.0","image":"example/grub","stage":"interrupt",\
      "state":"erroring","restarts":3,"interruptPending":true,"future":{"a":1}},\
      "sysctl|2.0.1":{"name":"sysctl","version":"2.0.1","image":"example/sysctl","stage":"config",\
      "state":"complete"}}\
      """;

  private final Path folder;
  private final Sandbox sandbox;

  private ApiServerFixture() {
    try {
      folder = Files.createTempDirectory("cli-cluster");
      sandbox = Sandbox.start(SandboxOptions.in(folder).withAudit());
      sandbox.installCrds();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Sandbox sandbox() {
    return sandbox;
  }

  KubernetesClient client() {
    return sandbox.client();
  }

  Map<String, String> environment() {
    return Map.of("KUBECONFIG", sandbox.kubeconfig().toString(), "HOME", folder.toString());
  }

  /// An environment whose kubeconfig impersonates `user`, who has no RBAC permissions by default.
  Map<String, String> environmentOf(String user) {
    Path kubeconfig = folder.resolve("kubeconfig-" + user);
    try {
      String mine = Files.readString(sandbox.kubeconfig());
      Files.writeString(
          kubeconfig,
          mine.replace("    client-key-data:", "    as: " + user + "\n    client-key-data:"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Map<String, String> environment = new TreeMap<>(environment());
    environment.put("KUBECONFIG", kubeconfig.toString());
    return environment;
  }

  /// Grants `user` get and list on one resource of the NodeWright API group.
  void grantRead(String user, String resource) {
    sandbox.apply(
        """
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: {name: cli-reader}
        rules: [{apiGroups: [nodewright.nvidia.com], resources: [%s], verbs: [get, list]}]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: cli-reader}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cli-reader}
        subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: %s}]
        """
            .formatted(resource, user));
  }

  /// Runs a command line as the administrator.
  CommandResult run(String... words) {
    return CommandResult.of(environment(), words);
  }

  /// Deletes all nodes and NodeWrights, and creates `kernel-tune` with a current operator version
  /// annotation.
  ApiServerFixture clean() {
    client().nodes().delete();
    client().resources(NodeWright.class).delete();
    sandbox.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: kernel-tune, annotations: {nodewright.nvidia.com/version: v0.21.0}}
        spec:
          nodeSelectors: {matchLabels: {pool: gpu}}
          packages:
            grub: {version: 1.4.0, image: example/grub, interrupt: {type: reboot}}
            sysctl: {version: 2.0.1, image: example/sysctl}
        """);
    return this;
  }

  /// Creates a cordoned node that the NodeWright selects.
  ///
  /// @param annotations keys without the `nodewright.nvidia.com/` prefix
  ApiServerFixture node(String name, Map<String, String> annotations) {
    return node(name, Map.of("pool", "gpu"), annotations);
  }

  ApiServerFixture node(String name, Map<String, String> labels, Map<String, String> annotations) {
    Map<String, String> all = new TreeMap<>();
    annotations.forEach((key, value) -> all.put(Keys.PREFIX + key, value));
    client()
        .resource(
            new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(labels)
                .withAnnotations(all)
                .endMetadata()
                .withNewSpec()
                .withUnschedulable(true)
                .endSpec()
                .build())
        .create();
    return this;
  }

  Node read(String node) {
    return client().nodes().withName(node).get();
  }

  /// A node's annotation, by its key without the `nodewright.nvidia.com/` prefix; empty if absent.
  String annotation(String node, String key) {
    Map<String, String> all = read(node).getMetadata().getAnnotations();
    return all == null ? "" : all.getOrDefault(Keys.PREFIX + key, "");
  }

  NodeWright tune() {
    return client().resources(NodeWright.class).withName(TUNE).get();
  }

  /// The plugin's write requests in the audit log.
  List<String> writes() {
    return requests().stream()
        .filter(line -> !line.matches(".*\"verb\":\"(get|list|watch)\".*"))
        .toList();
  }

  /// All of the plugin's requests in the audit log.
  List<String> requests() {
    try (Stream<String> lines = Files.lines(folder.resolve("logs/audit.log"))) {
      return lines.filter(line -> line.contains("kubectl-nodewright/")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    sandbox.close();
    try {
      FolderRemoval.of(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Injects the cluster into tests. It starts on first use and closes at the end of the run.
  static final class SharedResolver implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == ApiServerFixture.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return context
          .getRoot()
          .getStore(Namespace.GLOBAL)
          .computeIfAbsent(
              ApiServerFixture.class, _ -> new ApiServerFixture(), ApiServerFixture.class);
    }
  }
}
