package io.nodewright.api.resource;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.nodewright.api.Keys;
import io.nodewright.api.Names;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.job.Owner;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.api.value.Patches;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// Builds and reads the ControllerRevisions that store a NodeWright's `spec.packages`.
public final class ControllerRevisions {

  private ControllerRevisions() {}

  /// Builds the object that `action` creates.
  ///
  /// @param packages the spec's packages, whose ID is that of `action`
  public static ControllerRevision build(
      Action.CreateRevision action, Map<String, PackageDefinition> packages, String namespace) {
    NodeWrightView owner = action.owner();
    ControllerRevision revision = new ControllerRevision();
    revision.setMetadata(
        new ObjectMetaBuilder()
            .withName(Names.revision(owner.name(), action.id()))
            .withNamespace(namespace)
            .withLabels(Map.of(Keys.NAME, owner.name()))
            .withAnnotations(
                Map.of(Keys.REVISION_STATE, RevisionStateAnnotation.write(action.state())))
            .withOwnerReferences(new Owner(owner.name(), owner.uid()).reference())
            .build());
    revision.setRevision(action.number());
    revision.setData(RevisionData.write(packages));
    return revision;
  }

  /// A merge patch that sets the revision's state and owner.
  public static String patch(Action.UpdateRevision action) {
    Owner owner = new Owner(action.owner().name(), action.owner().uid());
    return patch(action.seen(), action.state(), List.of(owner.reference()));
  }

  /// A merge patch that sets the revision's state and removes its owner.
  public static String patch(Action.OrphanRevision action) {
    return patch(action.seen(), action.state(), List.of());
  }

  private static String patch(RevisionView seen, RevisionState state, List<OwnerReference> owners) {
    return Patches.merge(
        seen.uid(),
        Map.of(
            "resourceVersion",
            seen.resourceVersion(),
            "annotations",
            Map.of(Keys.REVISION_STATE, RevisionStateAnnotation.write(state)),
            "ownerReferences",
            owners),
        Map.of());
  }

  /// Reads a revision; empty if it lacks our label, or its data is not ours.
  public static Optional<RevisionView> view(ControllerRevision stored) {
    ObjectMeta meta = stored.getMetadata();
    String nodeWright = NullDefaults.text(NullDefaults.map(meta.getLabels()).get(Keys.NAME));
    String ownerUid =
        NullDefaults.list(meta.getOwnerReferences()).stream()
            .filter(each -> NullDefaults.flag(each.getController(), false))
            .map(OwnerReference::getUid)
            .findFirst()
            .orElse("");
    return packages(stored)
        .filter(_ -> !nodeWright.isEmpty())
        .flatMap(RevisionData::definitions)
        .map(new PackageSpecs(new SpecProblems())::read)
        .map(
            packages ->
                new RevisionView(
                    nodeWright,
                    meta.getName(),
                    NullDefaults.text(meta.getUid()),
                    NullDefaults.text(meta.getResourceVersion()),
                    ownerUid,
                    Objects.requireNonNullElse(stored.getRevision(), 0L),
                    RevisionId.of(packages),
                    packages,
                    RevisionStateAnnotation.read(
                        NullDefaults.text(
                            NullDefaults.map(meta.getAnnotations()).get(Keys.REVISION_STATE)))));
  }

  /// The revision's `spec.packages`; empty if its data is not ours.
  public static Optional<JsonNode> packages(ControllerRevision stored) {
    return RevisionData.read(stored.getData());
  }
}
