package io.nodewright.systemtest.chart;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.ChildProcesses;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.LogTail;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Argo CD as local processes, which deploy a local Git repository to a sandbox. They use their
/// default ports, so the caller needs a network namespace of its own.
final class ArgoCd implements AutoCloseable {

  record Programs(String argocd, String redis, Path helm) {}

  private static final Duration TIMEOUT = Duration.ofMinutes(4);
  private static final String SETTINGS =
      """
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: argocd-cm, namespace: argocd, labels: {app.kubernetes.io/part-of: argocd}}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: argocd-secret, namespace: argocd, labels: {app.kubernetes.io/part-of: argocd}}
      """;

  private final Sandbox sandbox;
  private final Programs programs;
  private final Kubectl kubectl;
  private final Path home;
  private final Path repository;
  private final List<Process> processes = new ArrayList<>();

  ArgoCd(Sandbox sandbox, Programs programs) throws IOException {
    this.sandbox = sandbox;
    this.programs = programs;
    kubectl = Kubectl.of(sandbox, "argocd");
    home = sandbox.folder().resolve("argocd");
    repository = Files.createDirectories(home.resolve("repository"));
  }

  /// Starts Argo CD with the manual's health check.
  void start() throws IOException {
    git("init", "--initial-branch=main");
    sandbox.createNamespace("argocd");
    List.of("Application", "ApplicationSet", "AppProject").forEach(this::define);
    sandbox.apply(SETTINGS);
    kubectl.run(
        "patch",
        "configmap/argocd-cm",
        "--type=merge",
        "--patch-file=" + Helm.CHART.resolveSibling("samples/gitops/argocd-health.yaml"));
    // The API server builds this on the first request, which Argo CD might not wait for.
    kubectl.run("get", "--raw=/openapi/v2");
    String redis = "--redis=127.0.0.1:6379";
    String shared =
        redis + " --namespace=argocd --repo-server=127.0.0.1:8081 --repo-server-plaintext";
    serve("redis", 6379, programs.redis(), "--bind 127.0.0.1");
    serve("argocd-repo-server", 8081, programs.argocd(), redis + " --disable-tls");
    // This one also creates the default project and the signing key.
    serve("argocd-server", 8080, programs.argocd(), shared + " --insecure --disable-auth");
    serve("argocd-application-controller", 8082, programs.argocd(), shared);
  }

  /// Switches to the resource tracking that is the default in Argo CD 2.
  void trackByLabel() {
    kubectl.run(
        "patch",
        "configmap/argocd-cm",
        "--patch=data: {application.resourceTrackingMethod: label}");
  }

  Path repository() {
    return repository;
  }

  /// Commits the working tree, and makes Argo CD fetch it.
  void commit() throws IOException {
    git("add", "--all");
    git("-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "--message=Update");
    kubectl.run(
        "annotate", "applications", "--all", "--overwrite", "argocd.argoproj.io/refresh=normal");
  }

  /// Creates an Application for the directory of the same name.
  ///
  /// @param source further fields of `spec.source`, as one line of YAML
  void create(String name, String source) {
    sandbox.apply(
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: %s, namespace: argocd}
        spec:
          project: default
          destination: {name: in-cluster, namespace: nodewright}
          source:
            repoURL: file://%s
            targetRevision: main
            path: %s
            %s
          syncPolicy:
            automated: {prune: true, selfHeal: true}
            syncOptions: [ServerSideApply=true]
        """
            .formatted(name, repository, name, source));
  }

  /// Runs `argocd app delete`, and waits until the Application, and so any delete hook, is
  /// finished.
  void delete(String name, String flag) throws IOException {
    Commands.run(
        command(
            programs.argocd(),
            "app",
            "delete",
            name,
            flag,
            "--yes",
            "--server=127.0.0.1:8080",
            "--plaintext"));
    await(name, "is gone", JsonNode::isMissingNode);
  }

  /// Waits until the Application matches the last commit, has this health, and runs no sync.
  void awaitSynced(String name, String health) throws IOException {
    String head = git("rev-parse", "HEAD");
    await(
        name,
        "is Synced and " + health,
        seen ->
            !seen.has("operation")
                && seen.at("/status/sync/revision").asString("").equals(head)
                && seen.at("/status/sync/status").asString("").equals("Synced")
                && seen.at("/status/health/status").asString("").equals(health));
  }

  void await(String name, String what, Predicate<JsonNode> holds) {
    try {
      Await.until(
          name + " " + what, TIMEOUT, Duration.ofSeconds(1), () -> holds.test(application(name)));
    } catch (IllegalStateException e) {
      JsonNode status = application(name).path("status");
      throw new AssertionError(
          "health %s, conditions %s, operation %s, not synced %s"
              .formatted(
                  status.path("health"),
                  status.path("conditions"),
                  status.at("/operationState/message"),
                  status
                      .path("resources")
                      .valueStream()
                      .filter(each -> !each.path("status").asString("").equals("Synced"))
                      .toList()),
          e);
    }
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  private JsonNode application(String name) {
    String json =
        sandbox.client().raw("/apis/argoproj.io/v1alpha1/namespaces/argocd/applications/" + name);
    return JsonMapper.shared().readTree(json == null ? "" : json);
  }

  /// The conda package has no CRDs, and Argo CD needs no schema for its own kinds.
  private void define(String kind) {
    String plural = kind.toLowerCase(Locale.ROOT) + "s";
    sandbox.apply(
        """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: %s.argoproj.io}
        spec:
          group: argoproj.io
          names: {plural: %s, kind: %s}
          scope: Namespaced
          versions:
            - name: v1alpha1
              served: true
              storage: true
              schema:
                openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
        """
            .formatted(plural, plural, kind));
  }

  private void serve(String name, int port, String program, String flags) throws IOException {
    Path log = home.resolve(name + ".log");
    ProcessBuilder command = command(program, flags.split(" ", -1));
    command.environment().put("ARGOCD_BINARY_NAME", name);
    Process process =
        ChildProcesses.start(command.redirectErrorStream(true).redirectOutput(log.toFile()));
    processes.add(process);
    Await.until(name + " listens", TIMEOUT, () -> !process.isAlive() || listens(port));
    if (!process.isAlive()) {
      throw new IOException(name + " exited: " + LogTail.of(log, 2000));
    }
  }

  private static boolean listens(int port) {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private String git(String... arguments) throws IOException {
    return Commands.run(command("git", arguments).directory(repository.toFile())).strip();
  }

  private ProcessBuilder command(String program, String... arguments) {
    ProcessBuilder command = new ProcessBuilder(program).directory(home.toFile());
    command.command().addAll(List.of(arguments));
    Map<String, String> environment = command.environment();
    environment.clear();
    for (String directory : List.of("HOME", "TMPDIR", "ARGOCD_PLUGINSOCKFILEPATH")) {
      environment.put(directory, home.toString());
    }
    environment.put("PATH", programs.helm().getParent() + ":" + System.getenv("PATH"));
    environment.put("KUBECONFIG", sandbox.kubeconfig().toString());
    environment.put("ARGOCD_FAKE_IN_CLUSTER", "true");
    environment.put("ARGOCD_GPG_ENABLED", "false");
    environment.put("ARGOCD_ASK_PASS_SOCK", sandbox.folder().resolve("askpass").toString());
    return command;
  }
}
