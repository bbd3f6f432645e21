package io.nodewright.api.admission;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.resource.RollbackAnnotations;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.api.v1alpha1.NodeWrightSpecBuilder;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.RevisionAnnotations;
import io.nodewright.engine.revision.RevisionId;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A create or update of a NodeWright, as the validation rules see it.
final class NodeWrightWrite {

  private static final NodeWrightSpec EMPTY_SPEC = NodeWrightSpecBuilder.builder().build();

  private final @Nullable NodeWright before;
  private final NodeWright after;
  private final Surroundings context;
  private final SortedMap<String, PackageSpec> packagesBefore;
  private final SortedMap<String, PackageSpec> packagesAfter;

  /// @param before the stored object; null on a create
  NodeWrightWrite(@Nullable NodeWright before, NodeWright after, Surroundings context) {
    this.before = before;
    this.after = after;
    this.context = context;
    packagesBefore = before == null ? Collections.emptySortedMap() : packagesOf(before);
    packagesAfter = packagesOf(after);
  }

  boolean creates() {
    return before == null;
  }

  /// Whether this is an update that does not change the spec.
  boolean specUnchanged() {
    return before != null && Objects.equals(before.getSpec(), after.getSpec());
  }

  /// Whether the object was created as the mirror of a Skyhook.
  boolean mirrored() {
    return NullDefaults.map(after.getMetadata().getAnnotations()).containsKey(Keys.MIRRORED_FROM);
  }

  /// Whether the new spec has `pauseAt` or `onFailure`.
  boolean hasSafeguard() {
    return NodeWrightViews.of(after).spec().rollout().mayHalt();
  }

  /// The ID of the new spec's revision.
  String revisionId() {
    return RevisionId.of(packagesAfter);
  }

  /// Whether the new spec is declared to be a rollback, or is the revision to which the operator
  /// has already returned the nodes.
  boolean rollsBack() {
    return annotations(after).declaresRollbackTo(revisionId())
        || (before != null && annotations(before).automatic().to().equals(revisionId()));
  }

  /// The value of [Keys#ROLLBACK_TO] if this write sets or changes it; otherwise empty.
  String newRollbackTo() {
    String now = annotations(after).rollbackTo();
    return before != null && annotations(before).rollbackTo().equals(now) ? "" : now;
  }

  /// How to turn a rejected downgrade or removal into a rollback.
  String rollbackHint() {
    return "to roll back instead, run `kubectl nodewright rollout undo %s`, or set the annotation %s: \"%s\""
        .formatted(name(), Keys.ROLLBACK_TO, revisionId());
  }

  private static RevisionAnnotations annotations(NodeWright stored) {
    return RollbackAnnotations.read(NullDefaults.map(stored.getMetadata().getAnnotations()));
  }

  String name() {
    return NullDefaults.text(after.getMetadata().getName());
  }

  /// The new spec; an empty one if it is absent.
  NodeWrightSpec spec() {
    return after.getSpec() == null ? EMPTY_SPEC : after.getSpec();
  }

  /// The stored spec; an empty one on a create or if it is absent.
  NodeWrightSpec specBefore() {
    return before == null || before.getSpec() == null ? EMPTY_SPEC : before.getSpec();
  }

  /// The packages in the new spec, keyed by name.
  SortedMap<String, PackageDefinition> packages() {
    return present(spec());
  }

  /// The stored packages, keyed by name; none on a create.
  SortedMap<String, PackageDefinition> storedPackages() {
    return present(specBefore());
  }

  /// The stored packages, parsed. One without a name or version is omitted.
  SortedMap<String, PackageSpec> packagesBefore() {
    return packagesBefore;
  }

  /// The new spec's packages, parsed. One without a name or version is omitted.
  SortedMap<String, PackageSpec> packagesAfter() {
    return packagesAfter;
  }

  Surroundings context() {
    return context;
  }

  ObjectMeta metadata() {
    return after.getMetadata();
  }

  private static SortedMap<String, PackageDefinition> present(NodeWrightSpec spec) {
    SortedMap<String, PackageDefinition> packages =
        new TreeMap<>(NullDefaults.map(spec.packages()));
    packages.values().removeIf(Objects::isNull);
    return packages;
  }

  private static SortedMap<String, PackageSpec> packagesOf(NodeWright stored) {
    return NodeWrightViews.of(stored).spec().packages();
  }
}
