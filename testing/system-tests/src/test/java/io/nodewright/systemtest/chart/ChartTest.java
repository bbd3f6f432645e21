package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.sandbox.TestFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/// Tests the rendered chart, without a cluster.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ChartTest {

  private final TestFolder folder = new TestFolder();
  private final Helm helm;
  private final List<JsonNode> byDefault;

  ChartTest() throws IOException {
    helm = new Helm(folder.resolve("helm"));
    byDefault = helm.objects("nodewright", "nodewright", List.of());
  }

  @AfterAll
  void close() {
    folder.close();
  }

  @Test
  void lints() throws IOException {
    Helm.Result result = helm.run("lint", "--strict", Helm.CHART.toString(), "-n", "nodewright");
    assertEquals(0, result.status(), result.out() + result.err());
  }

  @ParameterizedTest(name = "release {0} with {1} renders the expected objects")
  @CsvSource({
    "nodewright, '', nodewright",
    "nodes, '', nodes-nodewright",
    "nodes, --set=fullnameOverride=nw, nw",
    "nodes, --set=nameOverride=hosts, nodes-hosts",
    "my-hosts, --set=nameOverride=hosts, my-hosts"
  })
  void renders(String release, String argument, String fullname) throws IOException {
    Set<String> names = new TreeSet<>();
    for (JsonNode each :
        helm.objects(release, "ns", argument.isEmpty() ? List.of() : List.of(argument))) {
      String kind = each.path("kind").asString();
      names.add(
          kind
              + " "
              + each.path("metadata")
                  .path("name")
                  .asString()
                  .replaceFirst("-[0-9a-f]{8}$", "-HASH"));
      if (!kind.startsWith("Cluster")
          && !kind.endsWith("WebhookConfiguration")
          && !kind.startsWith("ValidatingAdmissionPolicy")
          && !kind.equals("CustomResourceDefinition")) {
        assertEquals("ns", each.path("metadata").path("namespace").asString(), each::toString);
      }
    }
    assertEquals(expected(fullname).collect(Collectors.joining("\n")), String.join("\n", names));
  }

  private static Stream<String> expected(String fullname) {
    return Stream.of(
            "ClusterRole %s-manager-role",
            "ClusterRole %s-metrics-reader",
            "ClusterRoleBinding %s-manager-rolebinding",
            "DaemonSet %s-fallback",
            "CustomResourceDefinition deploymentpolicies.nodewright.nvidia.com",
            "CustomResourceDefinition maintenancepolicies.nodewright.nvidia.com",
            "CustomResourceDefinition nodewrights.nodewright.nvidia.com",
            "CustomResourceDefinition deploymentpolicies.skyhook.nvidia.com",
            "CustomResourceDefinition skyhooks.skyhook.nvidia.com",
            "Deployment %s-controller-manager",
            "Job %s-selector-migration-HASH",
            "LimitRange %s-default-limits",
            "MutatingWebhookConfiguration %s-mutating-webhook",
            "NetworkPolicy %s-controller-manager-allow-all",
            "PodDisruptionBudget %s-controller-manager-pdb",
            "Role %s-leader-election-role",
            "Role %s-manager-role",
            "Role %s-selector-migration",
            "RoleBinding %s-leader-election-rolebinding",
            "RoleBinding %s-manager-namespaced-rolebinding",
            "RoleBinding %s-selector-migration",
            "Service %s-controller-manager-metrics-service",
            "Service %s-webhook-service",
            "ServiceAccount %s-controller-manager",
            "ServiceAccount %s-selector-migration",
            "ValidatingAdmissionPolicy %s-reject-copies",
            "ValidatingAdmissionPolicyBinding %s-reject-copies",
            "ValidatingWebhookConfiguration %s-validating-webhook")
        .map(each -> each.formatted(fullname))
        .sorted();
  }

  /// Argo CD would run them at any deletion of its Application, and kubectl at once.
  @Test
  void aRenderingWithoutAClusterHasNoUninstallHooks() {
    assertFalse(byDefault.toString().contains("pre-delete"));
  }

  /// A Job's pod template is immutable, so an apply could not update it.
  @Test
  void aChangedHookJobGetsAnotherName() throws IOException {
    List<String> names = found("Job", "/metadata/name");
    assertNotEquals(names, found("Job", "/metadata/name", "--set=webhook.removalTag=1"));
    assertEquals(names, found("Job", "/metadata/name", "--set=controllerManager.replicas=3"));
  }

  @ParameterizedTest
  @CsvSource({
    "helm.sh~1resource-policy, keep",
    "argocd.argoproj.io~1sync-options, 'Prune=false,Delete=false'",
    "kustomize.toolkit.fluxcd.io~1prune, disabled"
  })
  void everyToolIsToldToKeepTheCrds(String annotation, String value) throws IOException {
    assertEquals(
        Collections.nCopies(5, value),
        found("CustomResourceDefinition", "/metadata/annotations/" + annotation));
  }

  /// Each case has a chart value, an object kind, a JSON pointer and the value expected there. An
  /// empty string means that the field must be absent.
  static Stream<Arguments> values() {
    return Stream.of(
        env("controllerManager.manager.env.copyDirRoot=/opt/x", "COPY_DIR_ROOT", "/opt/x"),
        env("controllerManager.manager.env.agentLogRoot=/opt/y", "AGENT_LOG_ROOT", "/opt/y"),
        env("controllerManager.manager.env.logLevel=debug", "LOG_LEVEL", "debug"),
        env("controllerManager.manager.env.metricsPort=:9000", "METRICS_PORT", ":9000"),
        env("controllerManager.manager.env.probePort=:9001", "PROBE_PORT", ":9001"),
        env("controllerManager.manager.env.reapplyOnReboot=true", "REAPPLY_ON_REBOOT", "true"),
        env("controllerManager.manager.env.legacyCleanupDelay=2h", "LEGACY_CLEANUP_DELAY", "2h"),
        env("controllerManager.manager.env.jobTtlSucceeded=2h", "JOB_TTL_SUCCEEDED", "2h"),
        env("controllerManager.manager.env.jobTtlFailed=2h", "JOB_TTL_FAILED", "2h"),
        env("controllerManager.manager.env.jobStageTimeout=0", "JOB_STAGE_TIMEOUT", "0"),
        env("controllerManager.manager.env.jobSucceededLimit=0", "JOB_SUCCEEDED_LIMIT", "0"),
        env("controllerManager.manager.env.jobBackoffLimit=0", "JOB_BACKOFF_LIMIT", "0"),
        env(
            "controllerManager.manager.env.publishLegacyMetrics=false",
            "PUBLISH_LEGACY_METRICS",
            "false"),
        env("controllerManager.manager.env.interruptMemory=1Gi", "INTERRUPT_MEMORY", "1Gi"),
        env(
            "controllerManager.manager.env.runtimeRequiredTaint=a=b:NoExecute",
            "RUNTIME_REQUIRED_TAINT",
            "a=b:NoExecute"),
        env("controllerManager.manager.env.pauseImage=p:1", "PAUSE_IMAGE", "p:1"),
        env("controllerManager.manager.agent.digest=" + digest(), "AGENT_IMAGE", agent()),
        env("kubernetesClusterDomain=c.example", "KUBERNETES_CLUSTER_DOMAIN", "c.example"),
        env(
            "controllerManager.manager.env.reconcileStallTimeout=5m",
            "RECONCILE_STALL_TIMEOUT",
            "5m"),
        at("controllerManager.priorityClassName=p", pod(), pod("/priorityClassName"), "p"),
        at(
            "controllerManager.manager.image.pullPolicy=Never",
            pod(),
            pod("/containers/0/imagePullPolicy"),
            "Never"),
        at(
            "controllerManager.manager.env.prometheusSecret=s",
            pod(),
            pod("/volumes/0/secret/secretName"),
            "s"),
        env(
            "controllerManager.manager.env.prometheusHeaders.X-Scope-OrgID=gpu",
            "PROMETHEUS_HEADERS",
            "X-Scope-OrgID: gpu"),
        env("imagePullSecret=pull", "IMAGE_PULL_SECRET", "pull"),
        env("webhook.enable=false", "ENABLE_WEBHOOKS", "false"),
        env("webhook.secretName=s", "WEBHOOK_SECRET_NAME", "s"),
        env("webhook.serviceName=s", "WEBHOOK_SERVICE_NAME", "s"),
        env("webhook.certManager.enabled=true", "WEBHOOK_CERTIFICATES", "external"),
        at("webhook.certManager.enabled=true", "Certificate", "/spec/secretName", "webhook-cert"),
        at(
            "webhook.certManager.enabled=true",
            "ValidatingWebhookConfiguration",
            "/metadata/annotations/cert-manager.io~1inject-ca-from",
            "nodewright/nodewright-webhook"),
        env("legacy.enabled=false", "LEGACY_ENABLED", "false"),
        at("controllerManager.replicas=3", "Deployment", "/spec/replicas", "3"),
        at(
            "controllerManager.podDisruptionBudget.minAvailable=0",
            "PodDisruptionBudget",
            "/metadata/name",
            ""),
        at("controllerManager.selectors.pool=x", pod(), pod("/nodeSelector/pool"), "x"),
        at("controllerManager.tolerations[0].key=k", pod(), pod("/tolerations/0/key"), "k"),
        at(
            "controllerManager.nodeAffinity.matchExpressions[0].key=k",
            pod(),
            pod(
                "/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution"
                    + "/nodeSelectorTerms/0/matchExpressions/2/key"),
            "k"),
        at("imagePullSecret=pull", pod(), pod("/imagePullSecrets/0/name"), "pull"),
        at("useHostNetwork=true", pod(), pod("/hostNetwork"), "true"),
        at("useHostNetwork=true", pod(), pod("/dnsPolicy"), "ClusterFirstWithHostNet"),
        at(
            "useHostNetwork=true",
            pod(),
            pod(
                "/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/0"
                    + "/topologyKey"),
            "kubernetes.io/hostname"),
        at(
            "controllerManager.manager.image.tag=t",
            pod(),
            pod("/containers/0/image"),
            "registry.invalid/nodewright/operator:t"),
        at(
            "controllerManager.manager.image.digest=" + digest(),
            pod(),
            pod("/containers/0/image"),
            "registry.invalid/nodewright/operator:" + productVersion() + "@" + digest()),
        at(
            "controllerManager.manager.resources.limits.cpu=7",
            pod(),
            pod("/containers/0/resources/limits/cpu"),
            "7"),
        at(
            "controllerManager.serviceAccount.annotations.a=b",
            "ServiceAccount",
            "/metadata/annotations/a",
            "b"),
        at("limitRange.default.cpu=1", "LimitRange", "/spec/limits/0/default/cpu", "1"),
        at("limitRange=null", "LimitRange", "/metadata/name", ""),
        at("metricsService.annotations.a=b", "Service", "/metadata/annotations/a", "b"),
        at("metricsService.type=NodePort", "Service", "/spec/type", "NodePort"),
        at("webhook.enable=false", "ValidatingWebhookConfiguration", "/metadata/name", ""),
        at(
            "webhook.serviceName=s",
            "ValidatingWebhookConfiguration",
            "/webhooks/0/clientConfig/service/name",
            "s"),
        at(
            "webhook.removalTag=1",
            "Job",
            "/spec/template/spec/containers/0/image",
            "docker.io/alpine/kubectl:1"),
        at("selectorMigration.jobTimeoutSeconds=7", "Job", "/spec/activeDeadlineSeconds", "7"),
        at(
            "metrics.serviceMonitor.enabled=true",
            "ServiceMonitor",
            "/spec/endpoints/0/port",
            "metrics"),
        at(
            "metrics.prometheusRule.enabled=true",
            "PrometheusRule",
            "/spec/groups/0/name",
            "nodewright"),
        at(
            "rbac.createSkyhookViewerRole=true",
            "ClusterRole",
            "/metadata/name",
            "skyhook-viewer-role"),
        at(
            "rbac.createSkyhookEditorRole=true",
            "ClusterRole",
            "/metadata/name",
            "skyhook-editor-role"),
        at(
            "metrics.addServiceAccountBinding=true",
            "ClusterRoleBinding",
            "/subjects/0/name",
            "prometheus"));
  }

  @ParameterizedTest(name = "{0} affects {2}")
  @MethodSource("values")
  @Tag("slow")
  void reaches(String value, String kind, String pointer, String expected) throws IOException {
    List<String> found = found(kind, pointer, "--set=" + value);
    if (expected.isEmpty()) {
      assertEquals(List.of(), found);
      assertNotEquals(found, found(kind, pointer), "also absent without the value");
    } else {
      assertTrue(found.contains(expected), () -> expected + " is not among " + found);
      assertNotEquals(found, found(kind, pointer), "also present without the value");
    }
  }

  @ParameterizedTest(name = "{0} is {1} by default")
  @CsvSource({
    "NAMESPACE, nodewright",
    "LEADER_ELECTION, true",
    "JOB_TTL_FAILED, 24h",
    "WEBHOOK_SERVICE_NAME, nodewright-webhook-service"
  })
  void defaults(String name, String value) throws IOException {
    assertEquals(List.of(value), found(pod(), "env " + name));
  }

  /// Each case has a namespace, invalid values, and text that the error must contain.
  static Stream<Arguments> refusals() {
    return Stream.of(
        Arguments.of("default", "", "namespace"),
        Arguments.of(
            "ns",
            "controllerManager.selectors.a=b,controllerManager.nodeAffinity.matchExpressions[0].key=k",
            "controllerManager.selectors and controllerManager.nodeAffinity.matchExpressions"),
        Arguments.of("ns", "controllerManager.podDisruptionBudget.minAvailable=2", "minAvailable"),
        Arguments.of("ns", "controllerManager.replicas=1", "controllerManager.replicas: 1"),
        Arguments.of(
            "ns",
            "controllerManager.manager.env.leaderElection=false",
            "controllerManager.manager.env.leaderElection"),
        Arguments.of("ns", "controllerManager.manager.env.jobTtlSuceeded=1h", "jobTtlSuceeded"),
        Arguments.of("ns", "controllerManager.manager.env.logLevel=loud", "logLevel"),
        Arguments.of("ns", "controllerManager.manager.env.jobTtlFailed=1 day", "jobTtlFailed"),
        Arguments.of("ns", "controllerManager.manager.env.probePort=0", "probePort"),
        Arguments.of("ns", "controllerManager.manager.env.probePort=:0", "probePort"),
        Arguments.of("ns", "controllerManager.manager.env.probePort=:65536", "probePort"),
        Arguments.of("ns", "controllerManager.manager.env.metricsPort=8443", "metricsPort"),
        Arguments.of("ns", "controlerManager.replicas=1", "controlerManager"),
        Arguments.of("ns", "controllerManager.podLabels.app=x", "podLabels"),
        Arguments.of(
            "ns",
            "controllerManager.manager.extraEnv[0].name=LOG_LEVEL",
            "LOG_LEVEL is already set"),
        Arguments.of(
            "ns",
            "packagePolicy.enabled=true,packagePolicy.allow.a.anyone=true",
            "allow.a: set registries or images"),
        Arguments.of(
            "ns",
            "packagePolicy.enabled=true,packagePolicy.allow.a.images[0]=x",
            "allow.a: set either anyone"),
        Arguments.of(
            "ns",
            "packagePolicy.enabled=true,packagePolicy.deny[0].images[0]=a)|(b",
            "error parsing regexp"),
        Arguments.of("ns", "packagePolicy.deny[0].imgaes[0]=x", "imgaes"),
        Arguments.of("ns", "webhook.removalTag=", "webhook.removalTag"),
        Arguments.of("ns", "webhook.removalImage=alpine/kubectl", "webhook.removalImage"));
  }

  @ParameterizedTest(name = "rejects namespace {0} with {1}")
  @MethodSource("refusals")
  void refuses(String namespace, String value, String named) throws IOException {
    Helm.Result result =
        helm.template(
            "nodewright", namespace, value.isEmpty() ? List.of() : List.of("--set=" + value));
    assertNotEquals(0, result.status(), result.out());
    assertTrue(result.err().contains(named), () -> named + " is not named in: " + result.err());
  }

  @ParameterizedTest(name = "{0} nodes and {1} packages get memory {2} to {3} and CPU {4} to {5}")
  @CsvSource({
    "1, 1, 256Mi, 512Mi, 500m, 1000m",
    "500, 4, 316Mi, 632Mi, 525m, 1050m",
    "1000, 9, 476Mi, 952Mi, 550m, 1100m",
    "2000, 1, 376Mi, 752Mi, 600m, 1200m",
    "10000, 1, 856Mi, 1712Mi, 1000m, 2000m"
  })
  void sizes(
      int nodes, int packages, String request, String limit, String cpuRequest, String cpuLimit)
      throws IOException {
    String values =
        "--set=estimatedNodeCount=%d,estimatedPackageCount=%d".formatted(nodes, packages);
    String resources = pod("/containers/0/resources");
    assertEquals(List.of(request), found(pod(), resources + "/requests/memory", values));
    assertEquals(List.of(limit), found(pod(), resources + "/limits/memory", values));
    assertEquals(List.of(cpuRequest), found(pod(), resources + "/requests/cpu", values));
    assertEquals(List.of(cpuLimit), found(pod(), resources + "/limits/cpu", values));
  }

  /// YAML parses an unquoted all-digit name as a number, which the API server rejects.
  @Test
  @DisplayName("names that look like numbers are rendered as strings")
  void namesOfDigits() throws IOException {
    List<JsonNode> objects =
        helm.objects(
            "7001",
            "7002",
            List.of(
                "--set=metrics.serviceMonitor.enabled=true,webhook.certManager.enabled=true"
                    + ",metrics.addServiceAccountBinding=true,metrics.prometheusRule.enabled=true"
                    + ",metrics.dashboard.enabled=true",
                "--set-string=imagePullSecret=7003,fullnameOverride=7004,nameOverride=7005"
                    + ",webhook.secretName=7006,webhook.serviceName=7007"
                    + ",metrics.serviceAccountName=7008,metrics.serviceAccountNamespace=7009"
                    + ",webhook.certManager.issuerRef.name=7010"));
    List<String> numbers = new ArrayList<>();
    Set<String> names = new TreeSet<>();
    for (JsonNode object : objects) {
      object.forEachEntry((_, part) -> collect(part, object, names, numbers));
    }
    assertEquals(List.of(), numbers);
    assertEquals(
        List.of("7001", "7002", "7003", "7004", "7005", "7006", "7007", "7008", "7009", "7010"),
        List.copyOf(names));
  }

  private static void collect(
      JsonNode part, JsonNode object, Set<String> names, List<String> numbers) {
    if (part.isContainer()) {
      part.forEach(each -> collect(each, object, names, numbers));
    } else if (part.asString().matches("70(0[1-9]|10)")) {
      names.add(part.asString());
      if (part.isNumber()) {
        numbers.add(object.path("kind").asString() + " " + part);
      }
    }
  }

  @Test
  @DisplayName("the metrics Service keeps a configured nodePort")
  void nodePort() throws IOException {
    String values =
        "--set=metricsService.type=NodePort,metricsService.ports[0].name=m,metricsService.ports[0].port=1";
    String port = ",metricsService.ports[0].nodePort=30443";
    assertEquals(List.of(), found("Service", "/spec/ports/0/nodePort", values));
    assertEquals(List.of("30443"), found("Service", "/spec/ports/0/nodePort", values + port));
  }

  /// Each `limitRange` setting overrides only that field of the defaults, and `null` removes the
  /// field. An empty `limitRange` disables the LimitRange.
  @ParameterizedTest(name = "limitRange: {0}")
  @CsvSource(
      delimiter = '|',
      nullValues = "none",
      value = {
        "{}                               | none | none  | none | none",
        "null                             | none | none  | none | none",
        "{default: null, defaultRequest: {cpu: null, memory: null}} | none | none | none | none",
        "{default: {memory: 1Gi}}         | 500m | 1Gi   | 250m | 256Mi",
        "{default: {cpu: null}}           | none | 512Mi | 250m | 256Mi",
        "{defaultRequest: null}           | 500m | 512Mi | none | none",
        "{default: {}}                    | 500m | 512Mi | 250m | 256Mi"
      })
  void limitRange(String value, String cpu, String memory, String cpuRequest, String memoryRequest)
      throws IOException {
    Path file = Files.writeString(folder.resolve("limits.yaml"), "limitRange: " + value);
    JsonNode limits =
        helm.objects("nodewright", "nodewright", List.of("--values=" + file)).stream()
            .filter(object -> object.path("kind").asString().equals("LimitRange"))
            .findFirst()
            .map(object -> object.at("/spec/limits/0"))
            .orElse(Helm.tree("{}"));
    assertEquals(
        Arrays.asList(cpu, memory, cpuRequest, memoryRequest),
        Stream.of("default/cpu", "default/memory", "defaultRequest/cpu", "defaultRequest/memory")
            .map(pointer -> limits.at("/" + pointer).asString(null))
            .toList());
  }

  @Test
  @DisplayName("a LimitRange is rendered by default")
  void limitRangeByDefault() throws IOException {
    String limits = "/spec/limits/0";
    assertEquals(List.of("500m"), found("LimitRange", limits + "/default/cpu"));
    assertEquals(List.of("512Mi"), found("LimitRange", limits + "/default/memory"));
    assertEquals(List.of("250m"), found("LimitRange", limits + "/defaultRequest/cpu"));
    assertEquals(List.of("256Mi"), found("LimitRange", limits + "/defaultRequest/memory"));
  }

  @Test
  @DisplayName("a changed port applies to the probes, the container and the Service")
  void portsMoveTogether() throws IOException {
    String values =
        "--set=controllerManager.manager.env.metricsPort=:9000,"
            + "controllerManager.manager.env.probePort=:9001";
    for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
      assertEquals(
          List.of("9001"), found(pod(), pod("/containers/0/" + probe + "/httpGet/port"), values));
    }
    assertEquals(List.of("9000"), found(pod(), pod("/containers/0/ports/0/containerPort"), values));
    assertTrue(found("Service", "/spec/ports/0/targetPort", values).contains("9000"));
  }

  @Test
  @DisplayName("the operator pod has a single unprivileged container")
  void oneUnprivilegedContainer() throws IOException {
    assertEquals(List.of(), found(pod(), pod("/containers/1/name")));
    assertEquals(List.of("true"), found(pod(), pod("/securityContext/runAsNonRoot")));
    String security = pod("/containers/0/securityContext");
    assertEquals(List.of("true"), found(pod(), security + "/readOnlyRootFilesystem"));
    assertEquals(List.of("false"), found(pod(), security + "/allowPrivilegeEscalation"));
    assertEquals(List.of("ALL"), found(pod(), security + "/capabilities/drop/0"));
  }

  /// `helm upgrade --reuse-values` omits the values that a newer chart has added. The templates
  /// take those from `files/defaults.yaml`, which must therefore match `values.yaml`.
  @Test
  void valuesOfOlderChartsRender() throws IOException {
    JsonNode values = Helm.tree(Files.readString(Helm.CHART.resolve("values.yaml")));
    assertEquals(values, Helm.tree(Files.readString(Helm.CHART.resolve("files/defaults.yaml"))));
  }

  @ParameterizedTest
  @CsvSource({"packagePods=null, false", "clusterName=new, true"})
  void onlyAnInheritedAgentTagIsDropped(String value, boolean kept) throws IOException {
    List<String> values = List.of("--set=controllerManager.manager.agent.tag=0.21.0," + value);
    assertEquals(
        kept, helm.objects("nodewright", "ns", values).toString().contains("/agent:0.21.0"));
  }

  @Test
  void theLegacyApiCanBeTurnedOff() throws IOException {
    List<JsonNode> objects =
        helm.objects("nodewright", "ns", List.of("--set=legacy.enabled=false", "--no-hooks"));
    assertFalse(objects.toString().contains("skyhook.nvidia.com"));
  }

  @Test
  void hasTheCrdsOfThisVersion() throws IOException {
    for (String name :
        List.of(
            "nodewrights.nodewright",
            "deploymentpolicies.nodewright",
            "maintenancepolicies.nodewright",
            "skyhooks.skyhook",
            "deploymentpolicies.skyhook")) {
      String file = name + ".nvidia.com.yaml";
      assertEquals(
          Files.readString(Path.of("../../core/api/src/main/resources/crds", file)),
          Files.readString(Helm.CHART.resolve("files/crds").resolve(file)),
          "copy core/api/src/main/resources/crds/%s to chart/files/crds".formatted(file));
    }
  }

  private List<String> found(String kind, String pointer, String... arguments) throws IOException {
    List<JsonNode> objects =
        arguments.length == 0
            ? byDefault
            : helm.objects("nodewright", "nodewright", List.of(arguments));
    return objects.stream()
        .filter(object -> object.path("kind").asString().equals(kind))
        .map(object -> value(object, pointer))
        .filter(value -> !value.isMissingNode())
        .map(JsonNode::asString)
        .toList();
  }

  private static JsonNode value(JsonNode object, String pointer) {
    if (!pointer.startsWith("env ")) {
      return object.at(pointer);
    }
    for (JsonNode variable : object.at(pod("/containers/0/env"))) {
      if (variable.path("name").asString().equals(pointer.substring("env ".length()))) {
        return variable.path("value");
      }
    }
    return object.at("/none");
  }

  private static Arguments env(String value, String name, String expected) {
    return Arguments.of(value, pod(), "env " + name, expected);
  }

  private static Arguments at(String value, String kind, String pointer, String expected) {
    return Arguments.of(value, kind, pointer, expected);
  }

  private static String pod() {
    return "Deployment";
  }

  private static String pod(String pointer) {
    return "/spec/template/spec" + pointer;
  }

  private static String digest() {
    return "sha256:" + "0123456789abcdef".repeat(4);
  }

  private static String agent() {
    return "registry.invalid/nodewright/agent@" + digest();
  }

  @Test
  void theChartAndItsImagesHaveTheProductVersion() throws IOException {
    JsonNode chart = Helm.tree(Files.readString(Helm.CHART.resolve("Chart.yaml")));

    assertEquals(
        List.of(productVersion(), productVersion()),
        List.of(chart.path("version").asString(), chart.path("appVersion").asString()),
        "copy <revision> from pom.xml to chart/Chart.yaml");
    for (String image : List.of("operator", "agent")) {
      assertTrue(
          byDefault.toString().contains("nodewright/" + image + ":" + productVersion() + '"'),
          image);
    }
  }

  @Test
  void thereIsNoFallbackReplicaWithoutLeaderElection() throws IOException {
    List<JsonNode> objects =
        helm.objects(
            "nodewright",
            "nodewright",
            List.of(
                "--set=controllerManager.replicas=1",
                "--set=controllerManager.podDisruptionBudget.minAvailable=0",
                "--set-string=controllerManager.manager.env.leaderElection=false"));

    assertTrue(
        objects.stream().noneMatch(each -> each.path("kind").asString().equals("DaemonSet")));
  }

  private static String productVersion() {
    try {
      return Files.readString(Helm.CHART.resolveSibling("pom.xml"))
          .replaceFirst("(?s).*<revision>([^<]+)<.*", "$1");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
