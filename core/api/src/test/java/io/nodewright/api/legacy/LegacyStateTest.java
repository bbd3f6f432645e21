package io.nodewright.api.legacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.Keys;
import io.nodewright.api.Yaml;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// `L/` and `P/` stand for the legacy and the current key prefix.
class LegacyStateTest {

  private static final String NODE =
      """
      metadata:
        uid: u
        resourceVersion: "7"
        labels: {L/status_a: complete, L/ignore: "true", L/pool: gpu}
        annotations: {L/nodeState_a: s, L/status_a: old, P/status_a: new, L/version_a: v, L/cordon_a: c,
          L/drainStart_a: d, L/autoTaint_key: t, L/nodeState_ab: other, L/own_a: mine}
      status:
        conditions: [{type: L/a/NotReady, status: "False"}, {type: L/ab/Erroring, status: "False"}]
      """;

  private final LegacyNodeState state = new LegacyNodeState("a");
  private final Node node = Yaml.read(Node.class, expand(NODE));

  @Test
  @DisplayName("adoption copies the operator's keys of one Skyhook and overwrites nothing")
  void copies() {
    assertPatch(
        """
        metadata:
          uid: u
          resourceVersion: "7"
          labels: {P/status_a: complete}
          annotations: {P/nodeState_a: s, P/version_a: v, P/cordon_a: c, P/drainStart_a: d, P/autoTaint_key: t}
        """,
        state.copyMetadata(node).orElseThrow());
    assertPatch(
        "{metadata: {uid: u}, status: {conditions: [{type: P/a/NotReady, status: 'False'}]}}",
        state.copyConditions(node).orElseThrow());
  }

  @Test
  void skipsAnAdoptedNode() {
    node.getMetadata().getAnnotations().put(Keys.version("a"), "v");
    assertEquals(Optional.empty(), state.copyMetadata(node).or(() -> state.copyConditions(node)));
  }

  @Test
  @DisplayName("pruning leaves shared keys, other Skyhooks' keys and the user's keys")
  void prunes() {
    assertPatch(
        """
        metadata:
          uid: u
          resourceVersion: "7"
          labels: {L/status_a: null}
          annotations: {L/nodeState_a: null, L/status_a: null, L/version_a: null, L/cordon_a: null, L/drainStart_a: null}
        """,
        state.pruneMetadata(node).orElseThrow());
    assertPatch(
        "{metadata: {uid: u}, status: {conditions: [{type: L/a/NotReady, $patch: delete}]}}",
        state.pruneConditions(node).orElseThrow());
  }

  @ParameterizedTest(name = "a {0} pod with init containers {1} is unfinished: {2}")
  @CsvSource({
    "Pending, [{}], true",
    "Running, [], true",
    "Running, [{}], false",
    "Succeeded, [], false",
    "Failed, [], false"
  })
  void pods(String phase, String init, boolean unfinished) {
    Pod pod =
        Yaml.read(
            Pod.class,
            "{spec: {nodeName: gpu1, initContainers: %s}, status: {phase: %s}}"
                .formatted(init, phase));
    assertEquals(unfinished, LegacyPods.unfinished(pod));
  }

  private static void assertPatch(String expected, String patch) {
    assertEquals(
        YAMLMapper.shared().readTree(expand(expected)), JsonMapper.shared().readTree(patch));
  }

  private static String expand(String yaml) {
    return yaml.replace("L/", Keys.LEGACY_PREFIX).replace("P/", Keys.PREFIX);
  }
}
