package io.nodewright.engine.lifecycle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Separates each package's current record from the records of versions that ran before it.
public final class CurrentRecords {

  private CurrentRecords() {}

  /// Finds a package's record by name, in a map that has only current records.
  public static Optional<PackageRecord> named(Map<PackageRef, PackageRecord> current, String name) {
    for (PackageRecord entry : current.values()) {
      if (entry.ref().name().equals(name)) {
        return Optional.of(entry);
      }
    }
    return Optional.empty();
  }

  /// The current record of each package; `stored` itself if no package has several.
  ///
  /// @param packages the spec, which breaks ties between records that an earlier operator version
  ///   wrote without sequence numbers
  public static SortedMap<PackageRef, PackageRecord> of(
      SortedMap<PackageRef, PackageRecord> stored, Map<String, PackageSpec> packages) {
    if (!hasHistory(stored)) {
      return stored;
    }
    SortedMap<PackageRef, PackageRecord> current = new TreeMap<>();
    for (PackageRef ref : stored.keySet()) {
      PackageSpec spec = packages.get(ref.name());
      PackageRecord entry =
          current(versions(stored, ref.name()), spec == null ? "" : spec.ref().version());
      current.put(entry.ref(), entry);
    }
    return current;
  }

  static Optional<PackageRecord> of(Map<PackageRef, PackageRecord> stored, PackageSpec spec) {
    List<PackageRecord> versions = versions(stored, spec.name());
    return versions.isEmpty()
        ? Optional.empty()
        : Optional.of(current(versions, spec.ref().version()));
  }

  private static boolean hasHistory(SortedMap<PackageRef, PackageRecord> stored) {
    String previous = "";
    for (PackageRef ref : stored.keySet()) {
      if (ref.name().equals(previous)) {
        return true;
      }
      previous = ref.name();
    }
    return false;
  }

  private static List<PackageRecord> versions(Map<PackageRef, PackageRecord> stored, String name) {
    List<PackageRecord> versions = new ArrayList<>(1);
    for (PackageRecord entry : stored.values()) {
      if (entry.ref().name().equals(name)) {
        versions.add(entry);
      }
    }
    return versions;
  }

  private static PackageRecord current(List<PackageRecord> versions, String wanted) {
    if (versions.size() == 1) {
      return versions.getFirst();
    }
    int highest = versions.stream().mapToInt(PackageRecord::sequence).max().orElseThrow();
    List<PackageRecord> latest =
        versions.stream().filter(each -> each.sequence() == highest).toList();
    PackageRecord current =
        latest.size() == 1 ? latest.getFirst() : guess(latest, wanted).inSequence(highest + 1);
    return current.installing() && !current.pending().replaces().present()
        ? current.withPending(current.pending().replacing(installedBefore(current, versions)))
        : current;
  }

  /// Picks the version that ran last when the sequence numbers are tied. Prefers an unfinished
  /// install or uninstall. Otherwise picks the lowest version: an upgrade removes the earlier
  /// records, so several records remain only after a downgrade.
  private static PackageRecord guess(List<PackageRecord> versions, String wanted) {
    Predicate<PackageRecord> isWanted = each -> each.ref().version().equals(wanted);
    Predicate<PackageRecord> underWay = each -> each.installing() || each.inUninstallCycle();
    return versions.stream()
        .filter(isWanted.and(underWay))
        .findFirst()
        .or(() -> versions.stream().filter(underWay).findFirst())
        .or(
            () ->
                lowest(
                    versions.stream().sorted(Comparator.comparing(each -> !isWanted.test(each)))))
        .orElseThrow();
  }

  private static InstalledVersion installedBefore(
      PackageRecord current, List<PackageRecord> versions) {
    return lowest(
            versions.stream()
                .filter(each -> !each.ref().equals(current.ref()))
                .filter(each -> !each.installing() && !each.inUninstallCycle()))
        .map(PackageRecord::installed)
        .orElse(InstalledVersion.NONE);
  }

  private static Optional<PackageRecord> lowest(Stream<PackageRecord> versions) {
    return versions.reduce(
        (one, other) -> Version.lower(other.ref().version(), one.ref().version()) ? other : one);
  }
}
