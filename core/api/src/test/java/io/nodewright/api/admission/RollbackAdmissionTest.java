package io.nodewright.api.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import io.nodewright.api.Yaml;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.revision.RevisionId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which downgrades the webhook accepts as rollbacks.
class RollbackAdmissionTest {
  private final NodeWright newer = at("2.0.0");
  private final NodeWright older = at("1.0.0");

  @Test
  void theRejectionNamesTheAnnotationThatIsThenAccepted() {
    String refusal = review().refusal();
    assertTrue(refusal.contains(Keys.ROLLBACK_TO + ": \"" + id(older) + "\""), refusal);

    older.getMetadata().setAnnotations(Map.of(Keys.ROLLBACK_TO, id(older) + "\n"));

    assertEquals(Review.ACCEPTED.violations(), review().violations());
    assertEquals(List.of(), warnings());
  }

  @Test
  void anAnnotationForAnotherRevisionAllowsNothingAndGetsAWarning() {
    older.getMetadata().setAnnotations(Map.of(Keys.ROLLBACK_TO, id(at("1.5.0"))));

    assertTrue(review().refused());
    assertEquals(List.of("W12"), warnings());
  }

  @Test
  void anAnnotationLeftFromAnEarlierRollbackGetsNoWarning() {
    newer.getMetadata().setAnnotations(Map.of(Keys.ROLLBACK_TO, id(at("1.5.0"))));
    older.getMetadata().setAnnotations(newer.getMetadata().getAnnotations());

    assertTrue(review().refused());
    assertEquals(List.of(), warnings());
  }

  @Test
  void aPlainRevertIsAcceptedAfterAnAutomaticRollback() {
    newer
        .getMetadata()
        .setAnnotations(
            Map.of(
                Keys.ROLLED_BACK,
                "{\"from\":\"%s\",\"to\":\"%s\"}".formatted(id(newer), id(older))));

    assertEquals("", review().refusal());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0%", "100%", "12.5%", "half"})
  void aBadPauseStepIsRejectedWithTheValidRange(String step) {
    NodeWright created =
        Yaml.read(
            NodeWright.class,
            "{metadata: {name: nw}, spec: {rollout: {pauseAt: [1, '%s']}}}".formatted(step));

    String refusal = NodeWrightRules.onCreate(created, Surroundings.NONE).refusal();

    assertTrue(
        refusal.contains("pauseAt[1]: \"" + step + "\"") && refusal.contains("1% to 99%"), refusal);
  }

  private Review review() {
    return NodeWrightRules.onUpdate(newer, older, Surroundings.NONE);
  }

  private List<String> warnings() {
    return review().warnings().stream().map(Warning::rule).filter("W12"::equals).toList();
  }

  private static String id(NodeWright of) {
    return RevisionId.of(NodeWrightViews.of(of).spec().packages());
  }

  private static NodeWright at(String version) {
    return Yaml.read(
        NodeWright.class,
        """
        metadata: {name: nw}
        spec: {packages: {foo: {version: %s, image: r, uninstall: {enabled: true}}}}
        """
            .formatted(version));
  }
}
