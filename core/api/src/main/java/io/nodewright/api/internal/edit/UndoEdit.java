package io.nodewright.api.internal.edit;

import io.nodewright.api.Keys;
import io.nodewright.api.admission.TimeoutFields;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The edit that returns a NodeWright to an earlier revision: that revision's `spec.packages`, and
/// the annotation that declares the rollback.
///
/// @param stored the NodeWright as it is stored
/// @param packages the `spec.packages` of `target`
public record UndoEdit(
    ObjectNode stored, NodeWrightView view, RevisionView target, JsonNode packages) {
  /// Annotations that describe the state of one cluster, and so do not belong in Git.
  private static final List<String> LIVE_ANNOTATIONS =
      List.of(
          Keys.OPERATOR_VERSION,
          Keys.STOPPED_COMPARTMENTS,
          Keys.SAFEGUARDS,
          Keys.ROLLED_BACK,
          Keys.APPROVED,
          Keys.DISMISSED,
          "kubectl.kubernetes.io/last-applied-configuration");

  /// Whether the edit is unnecessary: the spec already has the target's packages, and that revision
  /// is complete, is the only one, or is already declared as the rollback target.
  public boolean redundant(Revisions revisions) {
    boolean complete =
        revisions.rollout(target.id(), Instant.EPOCH).result() == RevisionState.Result.COMPLETE;
    return RevisionId.of(view.spec().packages()).equals(target.id())
        && (complete
            || revisions.all().size() == 1
            || view.annotations().declaresRollbackTo(target.id()));
  }

  /// The NodeWright after the edit, without its status and other live state.
  public ObjectNode manifest() {
    ObjectNode manifest = JsonNodeFactory.instance.objectNode();
    manifest.set("apiVersion", stored.path("apiVersion"));
    manifest.set("kind", stored.path("kind"));
    ObjectNode metadata = manifest.putObject("metadata").put("name", view.name());
    for (String field : List.of("labels", "annotations")) {
      if (stored.path("metadata").has(field)) {
        metadata.set(field, stored.path("metadata").path(field).deepCopy());
      }
    }
    metadata
        .withObjectProperty("annotations")
        .remove(LIVE_ANNOTATIONS)
        .put(Keys.ROLLBACK_TO, target.id());
    ObjectNode spec = manifest.putObject("spec");
    stored.path("spec").forEachEntry((field, value) -> spec.set(field, value.deepCopy()));
    spec.set("packages", packages.deepCopy());
    TimeoutFields.keepNumbers(manifest, stored);
    return manifest;
  }

  /// [#manifest], with a null for each field of `spec.packages` that the edit removes.
  public ObjectNode manifestWithRemovals() {
    ObjectNode manifest = manifest();
    MergePatches.addRemovals(manifest.withObject("/spec/packages"), stored.at("/spec/packages"));
    return manifest;
  }

  /// The edit as a merge patch.
  public ObjectNode patch() {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").putObject("annotations").put(Keys.ROLLBACK_TO, target.id());
    patch.putObject("spec").set("packages", manifestWithRemovals().at("/spec/packages"));
    return patch;
  }
}
