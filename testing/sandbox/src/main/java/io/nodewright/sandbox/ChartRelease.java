package io.nodewright.sandbox;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import io.nodewright.sandbox.controlplane.FreePorts;
import io.nodewright.sandbox.pod.MountedSecrets;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.LogTail;
import io.nodewright.sandbox.process.SourceCheckout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// A Helm release of the chart in a sandbox.
///
/// Sandbox pods have no network, so the Deployment has no replicas. [#startOperator] runs the
/// operator as a local process instead, with the Deployment's environment and ServiceAccount.
public final class ChartRelease {
  private static final String NAMESPACE = OperatorProcess.NAMESPACE;
  private static final Map<String, String> WEBHOOK_LABELS =
      Map.of("app.kubernetes.io/component", "webhook");
  private static final Map<String, String> SECRET_DIRECTORIES =
      Map.of(
          "ALERTMANAGER_CREDENTIALS_DIR", "var/run/secrets/alertmanager",
          "NOTIFICATIONS_DIR", "var/run/secrets/notifications",
          "PROMETHEUS_CREDENTIALS_DIR", "var/run/secrets/prometheus");
  private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration TOKEN_LIFETIME = Duration.ofDays(365);
  private static final int LOG_BYTES = 2000;
  private static final String ADMISSION_PROBE =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: sandbox-admission-probe}
      spec: {packages: {probe: {version: 1.0.0, image: nodewright.local/probe}}}
      """;

  private final Sandbox sandbox;
  private final PodSpec pod;
  private final int webhookPort;
  private final String apiServer;

  private ChartRelease(Sandbox sandbox, PodSpec pod, int webhookPort, String apiServer) {
    this.sandbox = sandbox;
    this.pod = pod;
    this.webhookPort = webhookPort;
    this.apiServer = apiServer;
  }

  /// Installs or upgrades to this checkout's chart, and adds this build's agent image.
  ///
  /// @param values chart values as `key=value`, as for `helm --set`
  public static ChartRelease install(Sandbox sandbox, List<String> values) throws IOException {
    ChartRelease release = install(sandbox, SourceCheckout.root().resolve("chart"), values);
    if (sandbox.options().nodes() > 0) {
      sandbox.images().addAgent(release.agentImage());
    }
    return release;
  }

  /// Installs or upgrades to `chart`, without hooks. The caller must add the [#agentImage] to the
  /// sandbox's images.
  ///
  /// @throws IOException if Helm fails; the message includes its output
  public static ChartRelease install(Sandbox sandbox, Path chart, List<String> values)
      throws IOException {
    int webhookPort = FreePorts.reserve();
    sandbox.createNamespace(NAMESPACE);
    var services = sandbox.client().services().inNamespace(NAMESPACE).withLabels(WEBHOOK_LABELS);
    services.delete(); // on an upgrade, Helm cannot undo the ExternalName patch below
    Commands.run(helm(sandbox, chart, values, webhookPort));
    services
        .resources()
        .forEach(
            service ->
                service.patch(
                    PatchContext.of(PatchType.JSON_MERGE),
                    """
        {"spec": {"type": "ExternalName", "externalName": "localhost", "selector": null}}
        """));
    Deployment deployment =
        sandbox
            .client()
            .apps()
            .deployments()
            .inNamespace(NAMESPACE)
            .withLabel("control-plane", "controller-manager")
            .list()
            .getItems()
            .getFirst();
    PodSpec pod = deployment.getSpec().getTemplate().getSpec();
    MountedSecrets.mount(sandbox.client(), NAMESPACE, pod, volumeRoot(sandbox));
    return new ChartRelease(sandbox, pod, webhookPort, sandbox.clientConfig().getMasterUrl());
  }

  /// This release, with operators that reach the API server through the proxy at `url`. The proxy
  /// needs a certificate from the cluster's CA.
  public ChartRelease through(String url) {
    return new ChartRelease(sandbox, pod, webhookPort, url);
  }

  private static Path volumeRoot(Sandbox sandbox) {
    return sandbox.kubeconfig().resolveSibling("pki/operator-volumes");
  }

  /// The agent image that the operator's Jobs use.
  public String agentImage() {
    return Objects.requireNonNull(environment().get("AGENT_IMAGE"));
  }

  /// Starts this build's operator, and returns when the API server can call its webhooks.
  public OperatorProcess startOperator() throws IOException {
    return startOperator(OperatorProgram.currentBuild());
  }

  /// Starts the operator on `classPath`, and returns when the API server can call its webhooks.
  public OperatorProcess startOperator(List<Path> classPath) throws IOException {
    return start(() -> OperatorProgram.command(classPath));
  }

  /// Like [#startOperator()], with a complete command line such as an image's entry point.
  public OperatorProcess startOperatorWith(List<String> command) throws IOException {
    return start(() -> command);
  }

  /// The operator container's limit for `cpu`, in cores, or `memory`, in bytes.
  public double limit(String resource) {
    var limits = pod.getContainers().getFirst().getResources().getLimits();
    return Objects.requireNonNull(limits.get(resource), resource)
        .getNumericalAmount()
        .doubleValue();
  }

  /// Starts a further replica of this build's operator, without waiting for it. The API server
  /// calls only the webhooks of the first replica.
  public OperatorProcess startReplica(String name) throws IOException {
    return OperatorProcess.replica(
        sandbox, name, agentImage(), localEnvironment(FreePorts.reserve()));
  }

  private Map<String, String> localEnvironment(int webhooks) throws IOException {
    Map<String, String> environment = environment();
    SECRET_DIRECTORIES.forEach(
        (setting, path) ->
            environment.putIfAbsent(setting, volumeRoot(sandbox).resolve(path).toString()));
    environment.put("KUBECONFIG", writeKubeconfig().toString());
    environment.put("WEBHOOK_PORT", "127.0.0.1:" + webhooks);
    environment.put("PROBE_PORT", OperatorProcess.freeAddress());
    if (!"0".equals(environment.get("METRICS_PORT"))) {
      environment.put("METRICS_PORT", OperatorProcess.freeAddress());
    }
    return environment;
  }

  private OperatorProcess start(OperatorProcess.Command command) throws IOException {
    OperatorProcess operator =
        OperatorProcess.replica(
            sandbox, "operator", agentImage(), localEnvironment(webhookPort), command);
    try {
      Await.until(
          "the operator and its webhooks are ready",
          READY_TIMEOUT,
          Duration.ofMillis(200),
          () -> serving(operator));
      return operator;
    } catch (IllegalStateException e) {
      operator.kill();
      throw new IOException(
          "%s; last lines of %s:%n%s"
              .formatted(e.getMessage(), operator.log(), LogTail.of(operator.log(), LOG_BYTES)),
          e);
    }
  }

  /// Installs Helm if it is missing.
  static Path provideHelm() throws IOException {
    return KubeBinaries.of(System.getenv()).provide(List.of(KubeProgram.HELM)).resolve("helm");
  }

  private static ProcessBuilder helm(
      Sandbox sandbox, Path chart, List<String> values, int webhookPort) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                provideHelm().toString(),
                "upgrade",
                "--install",
                "nodewright",
                chart.toString(),
                "--kubeconfig=" + sandbox.kubeconfig(),
                "--namespace=" + NAMESPACE,
                "--no-hooks",
                "--take-ownership", // adopts CRDs from Sandbox.installCrds
                "--set=controllerManager.manager.agent.repository=nodewright.local/agent"));
    values.forEach(value -> command.add("--set=" + value));
    command.add("--set=controllerManager.replicas=0");
    command.add("--set=controllerManager.podDisruptionBudget.minAvailable=0");
    command.add("--set=webhookService.ports[0].port=" + webhookPort);
    ProcessBuilder helm = new ProcessBuilder(command);
    // Clear the environment: the user's HELM_KUBE* variables could point Helm at another cluster.
    helm.environment().clear();
    helm.environment().put("HOME", sandbox.folder().resolve("helm").toString());
    return helm;
  }

  private Map<String, String> environment() {
    Map<String, String> environment = new TreeMap<>();
    for (EnvVar variable : pod.getContainers().getFirst().getEnv()) {
      if (variable.getValueFrom() == null) {
        environment.put(variable.getName(), Objects.requireNonNullElse(variable.getValue(), ""));
      }
    }
    return environment;
  }

  private boolean serving(OperatorProcess operator) {
    if (!operator.alive()) {
      throw new IllegalStateException("the operator exited during startup");
    }
    try {
      // A dry-run create proves that the API server has loaded the webhooks' CA and can call them.
      return operator.ready()
          && sandbox.client().resource(ADMISSION_PROBE).dryRun().create() != null;
    } catch (KubernetesClientException e) {
      return false;
    }
  }

  private Path writeKubeconfig() throws IOException {
    String token =
        sandbox
            .client()
            .serviceAccounts()
            .inNamespace(NAMESPACE)
            .withName(pod.getServiceAccountName())
            .tokenRequest(
                new TokenRequestBuilder()
                    .withNewSpec()
                    .withExpirationSeconds(TOKEN_LIFETIME.toSeconds())
                    .endSpec()
                    .build())
            .getStatus()
            .getToken();
    Config cluster = sandbox.client().getConfiguration();
    return Files.writeString(
        sandbox.kubeconfig().resolveSibling("pki/operator.kubeconfig"),
        """
        apiVersion: v1
        kind: Config
        clusters: [{name: sandbox, cluster: {server: "%s", certificate-authority-data: "%s"}}]
        users: [{name: operator, user: {token: "%s"}}]
        contexts: [{name: sandbox, context: {cluster: sandbox, user: operator, namespace: %s}}]
        current-context: sandbox
        """
            .formatted(apiServer, cluster.getCaCertData(), token, NAMESPACE));
  }
}
