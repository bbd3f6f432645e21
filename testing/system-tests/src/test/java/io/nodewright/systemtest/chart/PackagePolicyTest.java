package io.nodewright.systemtest.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The chart's `packagePolicy` and `requireBudget`, enforced by a real API server without the
/// operator.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PackagePolicyTest {

  private static final String SHA = "sha256:" + "a".repeat(64);
  private static final String ACCOUNTS = "system:serviceaccount:";
  private static final Map<String, String> ACCOUNT_USERS =
      Map.of(
          "driver", ACCOUNTS + "gpu:driver",
          "operator", ACCOUNTS + "nodewright:nodewright-controller-manager",
          "hook", ACCOUNTS + "nodewright:nodewright-skyhook-cleanup");
  private static final String VALUES =
      """
      requireBudget: true
      packagePolicy:
        enabled: true
        deny:
          - registries: ['docker\\.io']
          - {images: ['.*/tuning'], versions: ['0\\..*']}
        allow:
          tuning: {anyone: true, images: ['r\\.test/tuning'], agentImages: ['.*/agent:1']}
          driver:
            subjects: [{kind: ServiceAccount, namespace: gpu, name: driver}, {kind: Group, name: admins}]
            images: ['r\\.test/driver']
            versions: ['2\\..*']
          pinned: {subjects: [{kind: User, name: pinner}], registries: ['pinned\\.test'], shas: [%s], operations: [Add]}
          network: {rbac: true, images: ['r\\.test/network']}
      """
          .formatted(SHA);

  /// Objects that are created before the policy is installed.
  private static final String OBJECTS =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: driver}
      spec: {packages: {pkg: {version: 1.0.0, image: r.test/driver}}}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: denied}
      spec: {packages: {pkg: {version: 1.0.0, image: busybox}}}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: unbounded}
      spec: {packages: {pkg: {version: 1.0.0, image: r.test/tuning, interrupt: {type: reboot}}}}
      ---
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: leaving}
      spec: {packages: {pkg: {version: 1.0.0, image: busybox, uninstall: {enabled: true, apply: true}}}}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: writers}
      rules: [{apiGroups: [nodewright.nvidia.com, skyhook.nvidia.com], resources: ["*"], verbs: ["*"]}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: writers}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: writers}
      subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:authenticated"}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: network}
      rules: [{apiGroups: [packagepolicy.nodewright.nvidia.com], resources: [packagerules], resourceNames: [network], verbs: [use]}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: network}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: network}
      subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: networker}]
      """;

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox;

  PackagePolicyTest() throws IOException {
    sandbox = Sandbox.start(SandboxOptions.in(folder.path()));
  }

  @BeforeAll
  void install() throws IOException {
    Helm helm = new Helm(folder.resolve("helm"));
    Path values = Files.writeString(folder.resolve("values.yaml"), VALUES);
    sandbox.apply(
        helm.template("nodewright", "nodewright", List.of("--show-only=templates/crds.yaml"))
            .out());
    Await.until(
        "the CRDs are served",
        Duration.ofMinutes(1),
        () ->
            Stream.of("NodeWright", "Skyhook")
                .allMatch(kind -> create("system:master", kind, "").isEmpty()));
    sandbox.apply(OBJECTS);
    Helm.Result policy =
        helm.template(
            "nodewright",
            "nodewright",
            List.of(
                "--values=" + values,
                "--show-only=templates/budget-policy.yaml",
                "--show-only=templates/package-policy.yaml"));
    assertEquals("", policy.err());
    sandbox.apply(policy.out());
    Await.until(
        "the policy is enforced",
        Duration.ofMinutes(1),
        () ->
            create("dev", "NodeWright", "pkg: {version: 1.0.0, image: busybox}")
                .contains("packagePolicy"));
  }

  @AfterAll
  void close() {
    sandbox.close();
    folder.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      dev       | version: 1.0.0, image: r.test/tuning                |
      dev       | version: 1.0.0, image: "R.test:443/tuning", name: pkg |
      dev       | version: 0.1.0, image: r.test/tuning                | deny entry
      dev       | version: 1.0.0, image: busybox                      | Add pkg=docker.io/library/busybox:1.0.0
      dev       | version: 1.0.0, image: index.docker.io/team/tuning  | deny entry
      dev       | version: 1.0.0, image: other.test/r.test/tuning     | no allow rule permits dev
      dev       | version: 1.0.0, image: r.test/tuning-too            | no allow rule
      dev       | version: 1.0.0, image: r.test/tuning, name: other   | no name other than the key
      dev       | version: 1.0.0, image: r.test/tuning, agentImageOverride: "r.test/agent:1" |
      dev       | version: 1.0.0, image: r.test/tuning, agentImageOverride: "r.test/agent:2" | no allow rule
      dev       | version: 1.0.0, image: r.test/tuning, agentImageOverride: "team/agent:1"   | deny entry
      dev       | version: 2.0.0, image: r.test/driver                | no allow rule
      driver    | version: 2.0.0, image: r.test/driver                |
      admin     | version: 2.0.0, image: r.test/driver                |
      driver    | version: 1.0.0, image: r.test/driver                | no allow rule
      driver    | version: 2.0.0, image: r.test/driver, agentImageOverride: "r.test/agent:1" | no allow rule
      pinner    | version: 1.0.0, image: pinned.test/a, containerSHA: "SHA-256" |
      pinner    | version: 1.0.0, image: pinned.test/a                | no allow rule
      networker | version: 1.0.0, image: r.test/network               |
      dev       | version: 1.0.0, image: r.test/network               | Add pkg (rule network)
      operator  | version: 1.0.0, image: busybox                      |
      """)
  void aNewPackage(String user, String fields, @Nullable String refusal) {
    String packages = "pkg: {%s}".formatted(fields.replace("SHA-256", SHA));
    assertRefusal(refusal, create(user, "NodeWright", packages));
  }

  @Test
  void aNewSkyhookIsChecked() {
    assertRefusal(
        "tag", create("dev", "Skyhook", "pkg: {version: 1.0.0, image: 'r.test/tuning:2'}"));
    assertRefusal("deny entry", create("dev", "Skyhook", "pkg: {version: 1.0.0, image: busybox}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      dev      | driver  | metadata: {annotations: {a: b}}                                      |
      dev      | driver  | spec: {packages: {more: {version: 1.0.0, image: r.test/tuning}}}        |
      dev      | driver  | spec: {nodeSelectors: {matchLabels: {}}, packages: {pkg: {name: pkg, env: [], uninstall: {enabled: false}}}} |
      dev      | driver  | spec: {packages: {pkg: {configMap: {key: ""}}}}                        | Update pkg
      dev      | driver  | spec: {nodeSelectors: {matchLabels: {a: b}}}                         | Update pkg
      dev      | driver  | spec: {interruptionBudget: {count: 0}}                               | Update pkg
      dev      | driver  | spec: {packages: {pkg: {image: r.test/tuning}}}                        | Remove pkg=r.test/driver
      dev      | driver  | spec: {packages: {pkg: {uninstall: {enabled: true, apply: true}}}}     | Remove pkg
      dev      | driver  | spec: {packages: null}                                               | Remove pkg
      driver   | driver  | spec: {packages: {pkg: {uninstall: {enabled: true, apply: true}}}}     |
      driver   | driver  | spec: {packages: {pkg: {version: 2.0.0}}}                              |
      operator | driver  | spec: {packages: {pkg: {version: 2.0.0}}}                              | Update pkg
      dev      | denied  | spec: {packages: {pkg: {uninstall: {enabled: true, apply: true}}}}     |
      dev      | denied  | spec: {packages: {pkg: {version: 2.0.0, uninstall: {enabled: true, apply: true}}}} | deny entry
      dev      | leaving | spec: {packages: {pkg: {uninstall: {apply: false}}}}                   | deny entry
      """)
  void anEdit(String user, String name, String patch, @Nullable String refusal) {
    assertRefusal(
        refusal,
        send(
            user,
            "PATCH",
            "nodewright.nvidia.com/v1alpha1/nodewrights/" + name,
            "application/merge-patch+json",
            patch));
  }

  @ParameterizedTest
  @CsvSource({"dev, driver, Remove pkg", "driver, driver,", "hook, driver,", "dev, denied,"})
  void aDeletion(String user, String name, @Nullable String refusal) {
    assertRefusal(
        refusal,
        send(
            user,
            "DELETE",
            "nodewright.nvidia.com/v1alpha1/nodewrights/" + name,
            "application/json",
            "dryRun: [All]"));
  }

  @Test
  void aLargeNodeWrightStaysWithinTheCostLimit() {
    String packages =
        IntStream.range(0, 100)
            .mapToObj("p%dp: {version: 1.0.0, image: r.test/network}"::formatted)
            .collect(Collectors.joining(", "));
    assertRefusal(null, create("networker", "NodeWright", packages));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      metadata: {labels: {a: b}}                 |
      spec: {priority: 1}                        | needs a budget
      spec: {interruptionBudget: {}}             | needs a budget
      spec: {interruptionBudget: {count: 1}}     |
      spec: {interruptionBudget: {percent: 5}}   |
      spec: {deploymentPolicy: slow}             |
      spec: {packages: {pkg: {interrupt: null}}} |
      spec: {packages: {pkg: {interrupt: null, configMap: {a: b}, configInterrupts: {a: {type: reboot}}}}} | needs a budget
      """)
  void anInterruptNeedsABudget(String patch, @Nullable String refusal) {
    assertRefusal(
        refusal,
        send(
            "dev",
            "PATCH",
            "nodewright.nvidia.com/v1alpha1/nodewrights/unbounded",
            "application/merge-patch+json",
            patch));
  }

  private static void assertRefusal(@Nullable String expected, String actual) {
    assertTrue(expected == null ? actual.isEmpty() : actual.contains(expected), actual);
  }

  private String create(String user, String kind, String packages) {
    String lower = kind.toLowerCase(Locale.ROOT);
    String version = lower + ".nvidia.com/v1alpha1";
    return send(
        user,
        "POST",
        version + "/" + lower + "s",
        "application/json",
        "{apiVersion: %s, kind: %s, metadata: {name: new}, spec: {packages: {%s}}}"
            .formatted(version, kind, packages));
  }

  /// Sends a dry-run request as `user`. Returns the error, or an empty string if it is accepted.
  private String send(String user, String method, String path, String type, String yaml) {
    HttpClient client = sandbox.client().getHttpClient();
    HttpRequest request =
        client
            .newHttpRequestBuilder()
            .uri(sandbox.client().getMasterUrl() + "apis/" + path + "?dryRun=All")
            .header("Impersonate-User", ACCOUNT_USERS.getOrDefault(user, user))
            .header("Impersonate-Group", user + "s")
            .method(method, type, Helm.tree(yaml).toString())
            .build();
    HttpResponse<String> response = client.sendAsync(request, String.class).join();
    return response.isSuccessful() ? "" : response.body();
  }
}
