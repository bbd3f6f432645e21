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

/// The history of each NodeWright's `spec.packages`, from which the invariants derive the revision
/// in effect. It is independent of the operator's ControllerRevisions, to catch errors in those.
final class SpecHistory {
  private final Map<String, RevisionHistory> byUid = new HashMap<>();

  private static final class RevisionHistory {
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
    RevisionHistory history = byUid.computeIfAbsent(stored.uid(), _ -> new RevisionHistory());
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

  /// The packages that were removed or downgraded without being uninstalled, although their
  /// uninstall is enabled. They still need it, however many edits have followed.
  private static Stream<PackageSpec> owedUninstalls(
      RevisionHistory history, SortedMap<String, PackageSpec> wanted) {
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
