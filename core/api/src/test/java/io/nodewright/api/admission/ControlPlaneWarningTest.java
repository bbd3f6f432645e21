package io.nodewright.api.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.resource.PolicyViews;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.PolicyView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

class ControlPlaneWarningTest {
  private static final String REBOOT = "interrupt: {type: reboot}";
  private static final String ROLE = "node-role.kubernetes.io/";

  private final List<NodeView> nodes =
      new ArrayList<>(
          List.of(
              node("cp1", ROLE + "control-plane: '', zone: a", ""),
              node("cp2", ROLE + "etcd: 'true', zone: b", ""),
              node("worker1", "zone: a", ""),
              node("worker2", "zone: c", "")));
  private final List<MaintenancePolicyView> maintenancePolicies = new ArrayList<>();
  private final Map<String, PolicyView> deploymentPolicies = new HashMap<>();

  @Test
  void namesTheNodesAndTheRemedies() {
    nodes.add(node("cp0", ROLE + "master: ''", ""));
    assertEquals(
        Optional.of(
            "two control-plane nodes could be disrupted together, which can cost etcd its quorum; select them with a MaintenancePolicy, or set interruptionBudget.count to 1 (nodes: cp0, cp1, cp2)"),
        warning("", "", REBOOT));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          interruptionBudget: {count: 2}          | true
          interruptionBudget: {count: 1}          | false
          interruptionBudget: {count: 0}          | false
          interruptionBudget: {percent: 50}       | true
          interruptionBudget: {percent: 49}       | false
          nodeSelectors: {matchLabels: {zone: a}} | false
          deploymentPolicy: missing               | false
          """)
  void theBudgetMustAdmitTwo(String spec, boolean warns) {
    assertEquals(warns, warning("", spec + ",", REBOOT).isPresent());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | configMap: {a: b}                                        | false
          false | configMap: {a: b}, configInterrupts: {a: {type: reboot}} | true
          false | interrupt: {type: noop}                                  | true
          true  | interrupt: {type: reboot}                                | false
          true  | interrupt: {type: reboot}, uninstall: {enabled: true}    | true
          """)
  void aPackageMustInterrupt(boolean deleting, String fields, boolean warns) {
    String metadata = deleting ? "deletionTimestamp: '2027-01-01T00:00:00Z'" : "";
    assertEquals(warns, warning(metadata, "", fields).isPresent());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                   | cp                           | ''                                                    | false
          ''                                   | cp                           | additionalTolerations: [{key: cp, operator: Exists}], | true
          ''                                   | node.kubernetes.io/not-ready | ''                                                    | true
          nodewright.nvidia.com/ignore: "true" | ''                           | ''                                                    | false
          kubernetes.io/os: windows            | ''                           | ''                                                    | false
          """)
  void theSecondNodeMustBeReachable(String label, String taint, String spec, boolean warns) {
    String taints = taint.isEmpty() ? "" : "{key: %s, effect: NoSchedule}".formatted(taint);
    nodes.set(1, node("cp2", ROLE + "etcd: '', " + label, taints));
    assertEquals(warns, warning("", spec, REBOOT).isPresent());
  }

  @ParameterizedTest
  @CsvSource({"'', false", "zone: a, false", "zone: c, true"})
  void nodesUnderAMaintenancePolicyDoNotCount(String labels, boolean warns) {
    String policy = "spec: {nodeSelector: {matchLabels: {%s}}}".formatted(labels);
    maintenancePolicies.add(MaintenancePolicies.view(parse(policy, MaintenancePolicy.class)));
    assertEquals(warns, warning("", "", REBOOT).isPresent());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          budget: {count: 1}                                       | c | 2 | false
          budget: {count: 2}                                       | c | 1 | true
          budget: {count: 1}                                       | b | 1 | true
          budget: {count: 2}                                       | b | 0 | false
          budget: {count: 2}, strategy: {fixed: {initialBatch: 1}} | c | 1 | false
          budget: {count: 1}, strategy: {fixed: {initialBatch: 2}} | c | 1 | true
          budget: {count: 1}, strategy: {linear: {}}               | c | 1 | true
          budget: {count: 1}, strategy: {exponential: {}}          | c | 1 | true
          budget: {count: 0}, strategy: {exponential: {}}          | c | 1 | false
          """)
  void compartmentsRunInParallelAndBatchesGrow(
      String defaults, String zone, int count, boolean warns) {
    String policy =
        """
        metadata: {name: zones}
        spec:
          default: {%s}
          compartments: [{name: one, selector: {matchLabels: {zone: %s}}, budget: {count: %d}}]
        """
            .formatted(defaults, zone, count);
    deploymentPolicies.put("zones", PolicyViews.of(parse(policy, DeploymentPolicy.class)));
    assertEquals(warns, warning("", "deploymentPolicy: zones,", REBOOT).isPresent());
  }

  private Optional<String> warning(String metadata, String spec, String packageFields) {
    String manifest =
        "{metadata: {name: nw, %s}, spec: {%s packages: {p: {version: 1.0.0, image: p, %s}}}}"
            .formatted(metadata, spec, packageFields);
    return new ControlPlaneWarning(
            EngineSettings.standard("agent", "v0.0.0"),
            nodes,
            () -> maintenancePolicies,
            name -> Optional.ofNullable(deploymentPolicies.get(name)))
        .of(NodeWrightViews.of(parse(manifest, NodeWright.class)));
  }

  private static NodeView node(String name, String labels, String taints) {
    String yaml =
        "{metadata: {name: %s, labels: {%s}}, spec: {taints: [%s]}}"
            .formatted(name, labels, taints);
    return new NodeViews().of(parse(yaml, Node.class));
  }

  private static <T> T parse(String yaml, Class<T> type) {
    return YAMLMapper.shared().readValue(yaml, type);
  }
}
