package io.nodewright.engine.revision;

import io.nodewright.engine.lifecycle.PackageSpec;
import java.util.SortedMap;
import java.util.function.BiPredicate;

/// What an edit of `spec.packages` means for the hosts.
public final class PackageEdits {

  private PackageEdits() {}

  /// Whether a node that has completed `before` has nothing to run for `after`.
  public static boolean runsNothing(
      SortedMap<String, PackageSpec> before, SortedMap<String, PackageSpec> after) {
    return all(before, after, PackageEdits::runsNothing);
  }

  /// The same for one package.
  public static boolean runsNothing(PackageSpec before, PackageSpec after) {
    return before.ref().equals(after.ref())
        && before.checksum().hash().equals(after.checksum().hash())
        && before.uninstallApply() == after.uninstallApply();
  }

  /// Whether both do the same to a host, and differ at most in settings such as timeouts.
  public static boolean sameEffect(
      SortedMap<String, PackageSpec> before, SortedMap<String, PackageSpec> after) {
    return before.size() == after.size()
        && runsNothing(before, after)
        && all(
            before,
            after,
            (was, is) ->
                was.pulledImage().equals(is.pulledImage())
                    && was.env().equals(is.env())
                    && was.interrupt().equals(is.interrupt())
                    && was.configInterrupts().equals(is.configInterrupts()));
  }

  private static boolean all(
      SortedMap<String, PackageSpec> before,
      SortedMap<String, PackageSpec> after,
      BiPredicate<PackageSpec, PackageSpec> alike) {
    return after.values().stream()
        .allMatch(
            is -> {
              PackageSpec was = before.get(is.name());
              return was != null && alike.test(was, is);
            });
  }
}
