package io.nodewright.api.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.engine.maintenance.Guardrails;
import io.nodewright.engine.snapshot.NodeView;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.dataformat.yaml.YAMLMapper;

class PolicyWarningsTest {
  private static final Instant NOW = Instant.parse("2027-01-06T22:30:00Z");

  @Test
  void twoDayFieldsListTheNextOpeningsInLocalTime() {
    Guardrails spec =
        spec(
            "windows: [{schedule: '0 3 * * *', duration: 1h}, {schedule: '0 22 1-7 * SAT', duration: 1h, timeZone: Europe/Berlin}]");
    assertEquals(
        List.of(
            "spec.windows[1].schedule: opens on days that match either the day of month or the day of week; next on Thu 2027-01-07 22:00, Sat 2027-01-09 22:00, Sat 2027-01-16 22:00 (Europe/Berlin); for the first Saturday, use * and SAT#1"),
        PolicyWarnings.ofSpec(spec, NOW));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          0 22 * * SAT#1               ; 0
          0 22 1-7 * ?                 ; 0
          0 22 */1 * SAT               ; 0
          0 22 1 * * || 0 22 * * SAT   ; 0
          0 22 */2 * SAT               ; 1
          0 22 1 * 0-6                 ; 1
          0 22 1 * SAT#1               ; 1
          0 22 1 * * || 0 22 2 * SAT   ; 1
          """)
  void bothDayFieldsAreRestricted(String schedule, int warnings) {
    Guardrails spec = spec("windows: [{schedule: '%s', duration: 1h}]".formatted(schedule));
    assertEquals(warnings, PolicyWarnings.ofSpec(spec, NOW).size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          soak: 10m                        | spec.soak
          soak: 0s                         | ''
          soak: 10m, maxUnavailable: 1     | ''
          soak: 10m, topology: {key: zone} | ''
          """)
  void soakNeedsALimit(String spec, String field) {
    assertEquals(field, fields(PolicyWarnings.ofSpec(spec(spec), NOW)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodeSelector: {matchLabels: {pool: gpu}}                         | ''
          nodeSelector: {matchLabels: {pool: typo}}, topology: {key: typo} | spec.nodeSelector
          topology: {key: zone}                                            | ''
          topology: {key: typo}                                            | spec.topology.key
          nodeSelector: {matchLabels: {pool: cpu}}, topology: {key: zone}  | spec.topology.key
          """)
  void labelsMustExistOnSelectedNodes(String spec, String field) {
    List<NodeView> nodes = List.of(node("a", "pool: gpu, zone: z1"), node("b", "pool: cpu"));
    assertEquals(field, fields(PolicyWarnings.ofNodes(spec(spec), nodes)));
  }

  @Test
  void anUnsyncedCacheGivesNoWarning() {
    assertEquals(List.of(), PolicyWarnings.ofNodes(spec("topology: {key: zone}"), List.of()));
  }

  private static String fields(List<String> warnings) {
    return warnings.stream().map(each -> each.split(":", 2)[0]).collect(Collectors.joining(" "));
  }

  private static Guardrails spec(String spec) {
    var view =
        MaintenancePolicies.view(
            YAMLMapper.shared().readValue("spec: {" + spec + "}", MaintenancePolicy.class));
    assertEquals(List.of(), view.problems());
    return view.spec();
  }

  private static NodeView node(String name, String labels) {
    String yaml = "metadata: {name: %s, labels: {%s}}".formatted(name, labels);
    return new NodeViews().of(YAMLMapper.shared().readValue(yaml, Node.class));
  }
}
