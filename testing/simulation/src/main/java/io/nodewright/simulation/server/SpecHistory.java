package io.nodewright.simulation.server;

import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.Rollback;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/// The `spec.packages` that users have stored, from which the invariants derive the revision in
/// effect. It does not read the operator's ControllerRevisions, so that it can catch errors in
/// them.
final class SpecHistory {
  private final Map<String, Map<String, SortedMap<String, PackageSpec>>> packagesByUid =
      new HashMap<>();

  /// The last revision that was in effect before the current one, by NodeWright UID.
  private final Map<String, List<String>> lastTwo = new HashMap<>();

  /// The NodeWright with the packages that its hosts should end up with. In a rollback, those
  /// include an uninstall of each package that only the abandoned revision has.
  NodeWrightView inEffect(NodeWrightView stored) {
    Map<String, SortedMap<String, PackageSpec>> known =
        packagesByUid.computeIfAbsent(stored.uid(), _ -> new HashMap<>());
    String declared = RevisionId.of(stored.spec().packages());
    known.putIfAbsent(declared, stored.spec().packages());
    boolean automatic = stored.annotations().automatic().from().equals(declared);
    String id = automatic ? stored.annotations().automatic().to() : declared;
    List<String> recent =
        lastTwo.merge(
            stored.uid(),
            List.of(id, id),
            (old, _) -> old.getLast().equals(id) ? old : List.of(old.getLast(), id));
    if (!automatic && !stored.annotations().declaresRollbackTo(id)) {
      return stored;
    }
    SortedMap<String, PackageSpec> packages =
        new TreeMap<>(
            Objects.requireNonNull(
                known.get(id), "a rollback to a revision that was never in the spec"));
    List<PackageSpec> abandoned =
        recent.getFirst().equals(id)
            ? List.of()
            : List.copyOf(Objects.requireNonNull(known.get(recent.getFirst())).values());
    abandoned.stream()
        .filter(PackageSpec::uninstallEnabled)
        .forEach(
            spec ->
                packages.putIfAbsent(
                    spec.name(),
                    spec.toBuilder().uninstallApply(true).undo(PackageSpec.Undo.REMOVE).build()));
    return stored.toBuilder()
        .spec(stored.spec().toBuilder().packages(packages).build())
        .rollback(
            new Rollback(automatic ? Rollback.Kind.AUTOMATIC : Rollback.Kind.REQUESTED, abandoned))
        .build();
  }
}
