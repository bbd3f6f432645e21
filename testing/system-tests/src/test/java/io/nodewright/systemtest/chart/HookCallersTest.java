package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.binaries.KubeProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that the hooks delete things when Helm runs them, and not when a rendered chart is
/// applied.
@Tag("sandbox")
class HookCallersTest {

  private static final String NAMESPACE = "nodewright";
  private static final String MANAGER = "nodewright-controller-manager";
  private static final String CHART = Helm.CHART.toString();
  private static final String CLEANED_UP =
      "nodewrights,maintenancepolicies,secrets,deployments,validatingwebhookconfigurations,mutatingwebhookconfigurations";

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox;
  private final Kubectl kubectl;
  private final HookRunner hooks;
  private Helm helm;

  HookCallersTest() throws IOException {
    helm = new Helm(folder.resolve("helm"));
    sandbox = Sandbox.start(SandboxOptions.in(folder.path()));
    sandbox.installCrds();
    sandbox.createNamespace(NAMESPACE);
    sandbox.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: existing}
        spec: {packages: {tune: {version: 1.0.0, image: example/tune}}}
        ---
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: MaintenancePolicy
        metadata: {name: existing}
        spec: {maxUnavailable: 1}
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: webhook-cert, namespace: nodewright}
        """);
    kubectl = Kubectl.of(sandbox, NAMESPACE);
    hooks = new HookRunner(sandbox, NAMESPACE, kubectl.directory(), folder.resolve("hooks"));
  }

  @AfterEach
  void close() {
    hooks.close();
    sandbox.close();
    folder.close();
  }

  @Test
  void onlyAnUninstallCleansUpUnderHelm4() throws IOException {
    helm = new Helm(folder.resolve("helm"), KubeProgram.HELM_4);
    applyOverAReleaseThenUninstall();
  }

  @Test
  @Tag("slow")
  void onlyAnUninstallCleansUpUnderHelm3() throws IOException {
    applyOverAReleaseThenUninstall();
  }

  private void applyOverAReleaseThenUninstall() throws IOException {
    install();
    String before = objects();

    apply(render("--dry-run=server", "--set=cleanup.jobTimeoutSeconds=77"));

    assertEquals(before, objects());
    assertEquals(
        "77",
        kubectl.run(
            "get", "job/nodewright-skyhook-cleanup", "-o=jsonpath={.spec.activeDeadlineSeconds}"));

    deleteWebhookService();
    helm("uninstall");

    assertEquals("", objects());
    assertEquals(5, kubectl.run("get", "crds", "-o=name").lines().count());
  }

  /// Each rendering changes the hooks' image, and a Job's pod template is immutable.
  @Test
  @Tag("slow")
  void everyKindOfRenderingCanBeAppliedRepeatedly() throws IOException {
    apply(render());
    hooks.makeAvailable(NAMESPACE, MANAGER);
    String before = objects();
    int tag = 1;
    for (KubeProgram version : List.of(KubeProgram.HELM, KubeProgram.HELM_4)) {
      helm = new Helm(folder.resolve("helm"), version);
      for (String mode : List.of("--dry-run=client", "--dry-run=server", "--validate")) {
        // The name of the field manager alone does not make a release.
        apply(render(mode, "--set=webhook.removalTag=" + tag++), "--field-manager=helm");
        assertEquals(before, objects(), version.name() + " " + mode);
      }
    }
  }

  /// Kustomize's labels give the Deployment a selector that the migration hook does not expect.
  @Test
  @Tag("slow")
  void aKustomizedChartKeepsItsDeployment() throws IOException {
    Path overlay = Files.createDirectories(folder.resolve("overlay"));
    Files.writeString(
        overlay.resolve("kustomization.yaml"),
        """
        helmGlobals: {chartHome: "%s"}
        helmCharts: [{name: chart, releaseName: nodewright, namespace: nodewright, kubeVersion: 1.34.0}]
        labels: [{pairs: {team: platform}, includeSelectors: true}]
        """
            .formatted(Helm.CHART.getParent()));

    apply(
        kubectl.run(
            "kustomize",
            overlay.toString(),
            "--enable-helm",
            "--helm-command=" + helm.program(),
            "--load-restrictor=LoadRestrictionsNone"));

    assertEquals(6, objects().lines().count(), this::objects);
  }

  /// Programs that embed Helm, such as Flux, write under their own field manager names.
  @ParameterizedTest(name = "installed by {0}, hook created by {1}: cleans up is {2}")
  @CsvSource({
    "helm, helm-controller, true",
    "installer, installer, true",
    "helm, argocd-controller, false"
  })
  @Tag("slow")
  void theCreatorOfTheJobDecides(String installer, String creator, boolean cleansUp)
      throws IOException {
    install();
    kubectl.run("annotate", "serviceaccount", MANAGER, "meta.helm.sh/release-name-");
    kubectl.run(
        "annotate",
        "serviceaccount",
        MANAGER,
        "meta.helm.sh/release-name=nodewright",
        "--field-manager=" + installer);

    apply(
        render("--dry-run=server", "--show-only=templates/hook-cleanup.yaml"),
        "--field-manager=" + creator);

    assertEquals(
        cleansUp, !objects().contains("NodeWright"), hooks.output("nodewright-skyhook-cleanup"));
  }

  private void install() throws IOException {
    helm("install", CHART, "--take-ownership");
    deleteWebhookService();
    hooks.makeAvailable(NAMESPACE, MANAGER);
    assertTrue(objects().contains("NodeWright"));
  }

  /// No operator runs, so a webhook call should fail at once.
  private void deleteWebhookService() {
    kubectl.run("delete", "service/nodewright-webhook-service");
  }

  private String render(String... flags) throws IOException {
    List<String> all = new ArrayList<>(List.of(CHART, "--take-ownership", "--kube-version=1.34.0"));
    all.addAll(List.of(flags));
    return helm("template", all.toArray(String[]::new));
  }

  /// Applies the manifests, and waits for their Jobs to succeed.
  private void apply(String manifests, String... flags) throws IOException {
    Path file = Files.writeString(folder.resolve("rendered.yaml"), manifests);
    List<String> all = new ArrayList<>(List.of("apply", "--filename=" + file));
    all.addAll(List.of(flags));
    kubectl.run(all.toArray(String[]::new));
    kubectl.run("wait", "jobs", "--all", "--for=condition=Complete", "--timeout=2m");
  }

  /// The kind and UID of each object that a hook may delete.
  private String objects() {
    return kubectl.run(
        "get", CLEANED_UP, "-o=jsonpath={range .items[*]}{.kind} {.metadata.uid}{'\\n'}{end}");
  }

  private String helm(String command, String... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of(command, "nodewright"));
    all.addAll(List.of(arguments));
    all.addAll(List.of("--namespace=" + NAMESPACE, "--kubeconfig=" + sandbox.kubeconfig()));
    Helm.Result result = helm.run(all.toArray(String[]::new));
    assertEquals(0, result.status(), result.err() + hooks.output("nodewright-skyhook-cleanup"));
    return result.out();
  }
}
