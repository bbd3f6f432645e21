package io.nodewright.simulation.server;

import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Version;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.Rollback;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The `spec.packages` that users have stored, from which the invariants derive the revision in
/// effect. It does not read the operator's ControllerRevisions, so that it can catch errors in
/// them.
final class SpecHistory {
  private final Map<String, History> byUid = new HashMap<>();

  private static final class History {
    private final Map<String, SortedMap<String, PackageSpec>> known = new HashMap<>();

    /// The IDs of the revisions that have been in effect, latest first.
    private final SequencedSet<String> inEffect = new LinkedHashSet<>();

    private boolean rolledBack;

    Stream<PackageSpec> earlierPackages(long revisions) {
      return inEffect.stream()
          .skip(1)
          .limit(revisions)
          .flatMap(id -> packages(id).values().stream());
    }

    SortedMap<String, PackageSpec> packages(String id) {
      return Objects.requireNonNull(
          known.get(id), "a rollback to a revision that was never in the spec");
    }
  }

  /// The NodeWright with the packages that its hosts should end up with. From the first rollback
  /// on, those include an uninstall of each package that only an abandoned revision has.
  NodeWrightView inEffect(NodeWrightView stored) {
    History history = byUid.computeIfAbsent(stored.uid(), _ -> new History());
    String declared = RevisionId.of(stored.spec().packages());
    history.known.putIfAbsent(declared, stored.spec().packages());
    boolean automatic = stored.annotations().automatic().from().equals(declared);
    String id = automatic ? stored.annotations().automatic().to() : declared;
    history.inEffect.addFirst(id);
    Rollback.Kind kind =
        automatic
            ? Rollback.Kind.AUTOMATIC
            : stored.annotations().declaresRollbackTo(id)
                ? Rollback.Kind.REQUESTED
                : Rollback.Kind.NONE;
    history.rolledBack |= kind != Rollback.Kind.NONE;
    if (!history.rolledBack) {
      return stored;
    }
    SortedMap<String, PackageSpec> packages = new TreeMap<>(history.packages(id));
    List<PackageSpec> abandoned =
        Stream.concat(
                history.earlierPackages(kind == Rollback.Kind.NONE ? 0 : 1),
                owedUninstalls(history, history.packages(id)))
            .distinct()
            .toList();
    abandoned.stream()
        .filter(PackageSpec::uninstallEnabled)
        .forEach(
            spec ->
                packages.putIfAbsent(
                    spec.name(),
                    spec.toBuilder().uninstallApply(true).undo(PackageSpec.Undo.REMOVE).build()));
    return stored.toBuilder()
        .spec(stored.spec().toBuilder().packages(packages).build())
        .rollback(new Rollback(kind, abandoned))
        .build();
  }

  /// The packages and higher versions that left the spec with an uninstall that was never
  /// requested. No later edit cancels it.
  private static Stream<PackageSpec> owedUninstalls(
      History history, SortedMap<String, PackageSpec> wanted) {
    Map<String, PackageSpec> latest = new LinkedHashMap<>();
    history
        .earlierPackages(Long.MAX_VALUE)
        .forEachOrdered(
            spec -> {
              PackageSpec now = wanted.get(spec.name());
              if (now == null) {
                latest.putIfAbsent(spec.name(), spec);
              } else if (Version.lower(now.ref().version(), spec.ref().version())) {
                latest.putIfAbsent(spec.ref().key(), spec);
              }
            });
    return latest.values().stream()
        .filter(spec -> spec.uninstallEnabled() && !spec.uninstallApply());
  }
}
