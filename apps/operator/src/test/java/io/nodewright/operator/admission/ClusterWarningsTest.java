package io.nodewright.operator.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.nodewright.api.Keys;
import io.nodewright.api.admission.PolicyPresence;
import io.nodewright.api.admission.RecordedPackages;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.operator.FakeApiServer;
import io.nodewright.operator.checks.HealthChecks;
import io.nodewright.operator.settings.PrometheusSettings;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// The warnings that the webhooks derive from nodes and policies.
class ClusterWarningsTest {
  private static final String GROUP = "GET /apis/nodewright.nvidia.com/v1alpha1/";
  private static final String POLICIES = GROUP + "maintenancepolicies";
  private static final String GPU_CHECK =
      "healthChecks: [{name: gpus, node: \"node.status.allocatable['gpu'] == '8'\"}]";
  private static final String UNBOUNDED =
      "packages: {grub: {version: 1.0.0, image: grub, interrupt: {type: reboot}}}";
  private static final String REBOOT = "interruptionBudget: {count: 2}, " + UNBOUNDED;
  private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane: ''";
  private static final List<String> TWO_TOGETHER = List.of("two control-plane nodes .*");

  @AutoClose private final FakeApiServer server = new FakeApiServer();
  private final List<NodeView> nodes = new ArrayList<>();
  private final ClusterWarnings warnings =
      new ClusterWarnings(
          new AdmissionContext(
              () -> nodes,
              EngineSettings.standard("agent", "v0.0.0"),
              new HealthChecks(new PrometheusSettings("", Path.of(""), Duration.ZERO)),
              false),
          new LiveLookups(server.client()),
          new BestEffortLookups(Duration.ofMinutes(1)));
  private final AdmissionWebhook policies = new MaintenanceValidation(warnings, Clock.systemUTC());
  private final AdmissionWebhook nodeWrights =
      new NodeWrightValidation(_ -> RecordedPackages.NONE, _ -> PolicyPresence.PRESENT, warnings);

  @Test
  void aPolicyIsAcceptedWithAllItsWarnings() {
    node("a", "", 4);
    node("b", "", 4);
    assertLinesMatch(
        List.of(
            "spec.windows\\[0].schedule: .*SAT#1",
            "spec.topology.key: .*\"zone\".*",
            "spec.healthChecks[name=gpus].node: fails on 2 of 2 sampled nodes (a: node.status.allocatable['gpu'] is \"4\"); a node is not complete until it passes, so correct the check unless the rollout makes it pass"),
        accepted(
            policies,
            create(
                "windows: [{schedule: 0 0 1 * SAT, duration: 1h}], topology: {key: zone}, "
                    + GPU_CHECK)));
  }

  @Test
  void oneOfFiveSampledNodesThatPassesIsEnough() {
    for (int i = 10; i < 40; i++) {
      node("cpu" + i, "", 0);
    }
    node("gpu", "", 8);
    assertEquals(List.of(), accepted(policies, create(GPU_CHECK)));
    assertEquals(5, server.requests().size());
  }

  @Test
  void anIllTypedCheckThatWorksTodayIsAcceptedWithAWarning() {
    String gpus = "node.status.allocatable['gpu']";
    AdmissionRequest restored = create(check(gpus + " == 8 || " + gpus + " == '8'"));
    assertNotEquals("", policies.admit(restored).refusal());
    node("a", "", 8);
    assertLinesMatch(
        List.of(".*cannot compare string with int.*runs without types"),
        accepted(policies, restored));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node.status.allocatable['gpu'] != 0",
        "!has(node.status.allocatble)",
        "!('allocatble' in node.status)"
      })
  void aCheckThatWouldPassByMistakeIsRejected(String expression) {
    node("a", "", 8);
    assertNotEquals("", policies.admit(create(check(expression))).refusal());
  }

  private static String check(String expression) {
    return "healthChecks: [{name: gpus, node: \"%s\"}]".formatted(expression);
  }

  @ParameterizedTest
  @ValueSource(strings = {"!has(node.spec.unschedulable)", "!has(node.spec.taints)"})
  void aCheckThatTheCordonFailsIsReportedWithAfterHealthy(String expression) {
    node("a", "", 8);
    assertLinesMatch(
        List.of(".*a, as if cordoned: .*"),
        accepted(policies, create("uncordon: AfterHealthy, " + check(expression))));
  }

  @Test
  void onlySelectedLinuxNodesAreSampled() {
    node("a", "pool: gpu", 4);
    node("other", "", 8);
    node("windows", "pool: gpu, kubernetes.io/os: windows", 8);
    assertLinesMatch(
        List.of(".*fails on 1 of 1 .*"),
        accepted(policies, create("nodeSelector: {matchLabels: {pool: gpu}}, " + GPU_CHECK)));
  }

  @ParameterizedTest
  @CsvSource({"403", "404", "500"})
  void aNodeThatCannotBeReadGivesNoWarning(int code) {
    node("a", "", 4);
    server.refuses("GET /api/v1/nodes/a", new StatusBuilder().withCode(code));
    assertEquals(List.of(), accepted(policies, create(GPU_CHECK)));
  }

  @Test
  void unchangedAndRejectedSpecsCauseNoLookup() {
    controlPlane();
    assertEquals(List.of(), accepted(policies, update(GPU_CHECK, GPU_CHECK)));
    assertEquals(List.of(), accepted(nodeWrights, update(REBOOT, REBOOT)));
    assertNotEquals("", policies.admit(create("soak: 1d, " + GPU_CHECK)).refusal());
    assertNotEquals("", nodeWrights.admit(create(REBOOT.replace("1.0.0", "new"))).refusal());
    assertEquals(List.of(), server.requests());
  }

  @Test
  void theControlPlaneWarningEndsWhenAPolicyIsStored() {
    controlPlane();
    server.answers(POLICIES, Map.of("items", List.of()));
    assertLinesMatch(TWO_TOGETHER, accepted(nodeWrights, create(REBOOT)));
    assertLinesMatch(
        TWO_TOGETHER,
        accepted(nodeWrights, update("interruptionBudget: {count: 1}, " + UNBOUNDED, REBOOT)));

    server.answers(POLICIES, yaml("items: [{metadata: {name: all}, spec: {}}]"));
    assertEquals(List.of(), accepted(nodeWrights, create(REBOOT)));
  }

  @Test
  void theDeploymentPolicyIsRead() {
    controlPlane();
    server.answers(
        GROUP + "deploymentpolicies/fast",
        yaml("{metadata: {name: fast}, spec: {default: {budget: {count: 2}}}}"));
    assertLinesMatch(
        TWO_TOGETHER, accepted(nodeWrights, create("deploymentPolicy: fast, " + UNBOUNDED)));
  }

  @ParameterizedTest
  @CsvSource({"403, 1", "404, 1", "500, 0"})
  void policiesThatTheOperatorCanNeverListProtectNothing(int code, int expected) {
    controlPlane();
    server.refuses(POLICIES, new StatusBuilder().withCode(code));
    assertEquals(expected, accepted(nodeWrights, create(REBOOT)).size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      maxUnavailable: 1                                           | 0
      topology: {key: zone}                                       | 0
      soak: 1m                                                    | 1
      maxUnavailable: 1, nodeSelector: {matchLabels: {pool: gpu}} | 1
      """)
  void anInterruptNeedsABudgetForEveryNode(String policy, int expected) {
    node("a", "pool: gpu", 0);
    node("b", "", 0);
    server.answers(POLICIES, yaml("items: [{metadata: {name: p}, spec: {%s}}]".formatted(policy)));
    assertLinesMatch(
        Collections.nCopies(expected, "no budget .*"), accepted(nodeWrights, create(UNBOUNDED)));
    assertEquals(List.of(), accepted(nodeWrights, create(REBOOT)));
  }

  @Test
  void aSelectorThatMatchesNoKnownNodeGetsAWarning() {
    AdmissionRequest typo = create("nodeSelectors: {matchLabels: {pool: gup}}");
    assertEquals(List.of(), accepted(nodeWrights, typo));
    node("a", "pool: gpu", 0);
    assertLinesMatch(List.of("nodeSelectors matches no .*"), accepted(nodeWrights, typo));
  }

  @Test
  void aPackageThatLeavesWithoutAnUninstallGetsAWarning() {
    RecordedPackages recorded =
        new RecordedPackages(
            new TreeMap<>(
                Map.of(
                    "a",
                    new RecordedPackages.OnNode.Packages(
                        new TreeMap<>(Map.of("grub|1.0.0", true))))));
    AdmissionWebhook installed =
        new NodeWrightValidation(_ -> recorded, _ -> PolicyPresence.PRESENT, warnings);
    List<String> stays = List.of("package \"grub\": its changes stay on the hosts; .*nodes: a.");
    assertLinesMatch(stays, accepted(installed, update(REBOOT, "")));
    assertLinesMatch(stays, accepted(installed, delete(REBOOT)));
    assertEquals(List.of(), accepted(nodeWrights, delete(REBOOT)));
    assertEquals(
        List.of(),
        accepted(
            installed, delete(REBOOT.replace("image:", "uninstall: {enabled: true}, image:"))));
  }

  @Test
  void aHostThatHasLeftTheSelectorIsNamed() {
    String state =
        "{\"grub|1.0.0\":{\"name\":\"grub\",\"version\":\"1.0.0\",\"image\":\"grub\",\"stage\":\"config\",\"state\":\"complete\"}}";
    node("a", "pool: gpu", 0);
    node("b", "}, annotations: {%s: '%s'".formatted(Keys.nodeState("x"), state), 0);
    String narrowed = "nodeSelectors: {matchLabels: {pool: gpu}}, " + REBOOT;
    List<String> stays = List.of("its changes stay on the hosts .* matches .b.; .*");

    assertLinesMatch(stays, accepted(nodeWrights, update(REBOOT, narrowed)));
    assertLinesMatch(stays, accepted(nodeWrights, delete(narrowed)));
  }

  private static AdmissionRequest delete(String spec) {
    return new AdmissionRequest("1", "DELETE", "x", MissingNode.getInstance(), object(spec));
  }

  private void controlPlane() {
    node("cp1", CONTROL_PLANE, 0);
    node("cp2", CONTROL_PLANE, 0);
  }

  private void node(String name, String labels, int gpus) {
    String manifest =
        "{metadata: {name: %s, labels: {%s}}, status: {allocatable: {gpu: '%d'}}}"
            .formatted(name, labels, gpus);
    Node node = YAMLMapper.shared().readValue(manifest, Node.class);
    nodes.add(new NodeViews().of(node));
    server.answers("GET /api/v1/nodes/" + name, node);
  }

  private static List<String> accepted(AdmissionWebhook webhook, AdmissionRequest request) {
    AdmissionResponse answer = webhook.admit(request);
    assertEquals("", answer.refusal());
    return answer.warnings();
  }

  private static AdmissionRequest create(String spec) {
    return new AdmissionRequest("1", "CREATE", "x", object(spec), MissingNode.getInstance());
  }

  private static AdmissionRequest update(String before, String after) {
    return new AdmissionRequest("1", "UPDATE", "x", object(after), object(before));
  }

  private static JsonNode object(String spec) {
    return yaml("{metadata: {name: x}, spec: {%s}}".formatted(spec));
  }

  private static JsonNode yaml(String text) {
    return YAMLMapper.shared().readTree(text);
  }

  @Test
  void aSilenceWithoutAnAlertmanagerGetsAWarning() {
    assertLinesMatch(
        List.of("spec.silence: no Alertmanager .*alertmanagerUrl"),
        accepted(policies, create("silence: {matchers: [{name: a, value: '('}]}")));
  }

  @Test
  void anInvalidSilenceIsRejectedButHoldsNoNodeIfItIsStored() throws Exception {
    String spec = "silence: {maxDuration: 1d, matchers: [{name: a, matchType: '!~', value: '('}]}";
    assertLinesMatch(
        List.of("spec.silence.maxDuration: .*", "spec.silence.matchers.0..value: .* not an RE2 .*"),
        policies.admit(create(spec)).refusal().lines().toList());
    assertEquals(
        List.of(),
        MaintenancePolicies.view(ObjectDecoder.read(object(spec), MaintenancePolicy.class))
            .problems());
  }
}
