package io.nodewright.api.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Yaml;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs [AdmissionCases] directly against the admission rules, without an API server.
class AdmissionCasesTest {

  static Stream<Arguments> rows() {
    return AdmissionCases.all().stream().map(row -> Arguments.of(row.toString(), row));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void row(String title, AdmissionCases.Row row) {
    Review review = review(row);
    if (row.warns()) {
      List<String> warnings =
          review.warnings().stream()
              .filter(each -> each.rule().equals(row.rule()))
              .map(Warning::message)
              .toList();
      assertEquals(row.fragment().isEmpty(), warnings.isEmpty(), warnings.toString());
      assertTrue(
          warnings.stream().allMatch(each -> each.contains(row.fragment())), warnings.toString());
    } else if (row.accepted()) {
      assertEquals("", review.refusal());
    } else {
      String refusal = review.refusal();
      assertTrue(refusal.contains(row.fragment()), refusal);
      assertTrue(refusal.contains("(" + row.path()), refusal);
      assertTrue(row.rule().startsWith(review.violations().getFirst().rule()), refusal);
    }
  }

  private static Review review(AdmissionCases.Row row) {
    if (row.kind().equals(AdmissionCases.DEPLOYMENT_POLICY)) {
      DeploymentPolicy written = Yaml.read(DeploymentPolicy.class, row.manifest("any"));
      return row.stored() == null
          ? PolicyRules.onCreate(written)
          : PolicyRules.onUpdate(
              Yaml.read(DeploymentPolicy.class, row.storedManifest("any")), written);
    }
    NodeWright written = Yaml.read(NodeWright.class, row.manifest("any"));
    if (row.stored() == null) {
      return NodeWrightRules.onCreate(written, contextWith(RecordedPackages.NONE));
    }
    NodeWright stored = Yaml.read(NodeWright.class, row.storedManifest("any") + status(row));
    return NodeWrightRules.onUpdate(
        stored, written, contextWith(RecordedPackages.inStatus(stored)));
  }

  private static Surroundings contextWith(RecordedPackages recorded) {
    return new Surroundings(
        recorded,
        name ->
            name.equals(AdmissionCases.POLICY) ? PolicyPresence.PRESENT : PolicyPresence.MISSING);
  }

  private static String status(AdmissionCases.Row row) {
    return row.recorded().isEmpty()
        ? ""
        : "status: {nodeState: {node-a: {\"%s\": {stage: config, state: complete}}}}\n"
            .formatted(row.recorded());
  }
}
