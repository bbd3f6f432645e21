package io.nodewright.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.api.internal.SafeguardFields;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

class SafeguardFieldsTest {

  private static final YAMLMapper YAML = YAMLMapper.shared();

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      nullValues = "new",
      textBlock =
          """
          upstream's fields are not listed | new | '' | serial: true | '' | ''
          a safeguard is listed | new | '' | rollout: {pauseAt: [1]} | '' | rollout.pauseAt
          so is a field of a later CRD | new | '' | packages: {a: {later: 1}} | '' | packages.*.later
          a backup keeps what was lost | new | '' | serial: true | rollout.pauseAt | rollout.pauseAt
          so does a later release's | new | '' | serial: true | rollout.later | rollout.later
          the user removes a field | rollout: {pauseAt: [1]} | rollout.pauseAt | '' | rollout.pauseAt | ''
          and applies that file again | '' | '' | '' | rollout.pauseAt | ''
          an edit keeps what was lost | '' | rollout.pauseAt | serial: true | rollout.pauseAt | rollout.pauseAt
          the user accepts the loss | '' | rollout.pauseAt | '' | '' | ''
          """)
  void annotation(
      String title,
      String stored,
      String storedList,
      String written,
      String writtenList,
      String expected) {
    JsonNode annotations =
        SafeguardFields.NODEWRIGHT.annotations(
            object(written, writtenList),
            stored == null ? YAML.missingNode() : object(stored, storedList));

    assertEquals(expected, annotations.path(Keys.SAFEGUARDS).asString(""));
    assertEquals("kept", annotations.path("other").asString());
  }

  @Test
  void replacingTheObjectKeepsWhatWasLost() {
    JsonNode annotations =
        SafeguardFields.NODEWRIGHT.annotations(
            YAML.readTree("spec: {}"), object("", "rollout.pauseAt"));

    assertEquals("rollout.pauseAt", annotations.path(Keys.SAFEGUARDS).asString(""));
  }

  @Test
  void anUnknownFieldHoldsBothKinds() {
    JsonNode later = object("later: true", "later");
    List<String> expected =
        List.of(
            "spec.later: needs a later release; upgrade the operator, and apply the manifest again. To continue without, set the annotation nodewright.nvidia.com/safeguards to \"\"");

    assertEquals(
        expected, NodeWrightViews.of(YAML.treeToValue(later, NodeWright.class)).specProblems());
    assertEquals(
        expected,
        MaintenancePolicies.view(YAML.treeToValue(later, MaintenancePolicy.class)).problems());
  }

  @Test
  void onlyUpstreamsFieldsAreUnlisted() {
    JsonNode every = withEveryField(Crds.yaml().get(1));
    String listed =
        SafeguardFields.NODEWRIGHT
            .annotations(every, YAML.missingNode())
            .path(Keys.SAFEGUARDS)
            .asString();
    List<String> unlisted =
        leaves(every.path("spec"), "")
            .filter(field -> !List.of(listed.split(",")).contains(field))
            .toList();

    assertEquals(41, unlisted.size(), "add a new field to SafeguardFields: " + unlisted);
  }

  private static JsonNode withEveryField(String crd) {
    return sample(YAML.readTree(crd).at("/spec/versions/0/schema/openAPIV3Schema"));
  }

  private static JsonNode sample(JsonNode schema) {
    ObjectNode object = YAML.createObjectNode();
    schema.path("properties").forEachEntry((name, field) -> object.set(name, sample(field)));
    if (schema.has("additionalProperties")) {
      object.set("*", sample(schema.path("additionalProperties")));
    }
    return object;
  }

  private static Stream<String> leaves(JsonNode json, String path) {
    return json.isEmpty()
        ? Stream.of(path.substring(1))
        : json.propertyStream()
            .flatMap(each -> leaves(each.getValue(), path + "." + each.getKey()));
  }

  private static JsonNode object(String spec, String listed) {
    return YAML.readTree(
        "{metadata: {name: a, annotations: {other: kept, %s: '%s'}}, spec: {%s}}"
            .formatted(Keys.SAFEGUARDS, listed, spec));
  }
}
