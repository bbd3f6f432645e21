package io.nodewright.api.admission;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.UninstallSettings;
import io.nodewright.engine.lifecycle.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// Versions must be semantic versions, `uninstall.apply` requires `uninstall.enabled`, and each
/// dependency needs a version.
final class PackageRules {

  private PackageRules() {}

  static List<Violation> versions(NodeWrightWrite write) {
    List<Violation> found = new ArrayList<>();
    write
        .packages()
        .forEach(
            (name, each) -> {
              String version = NullDefaults.text(each.version());
              if (Version.parse(version).isEmpty()) {
                found.add(
                    new Violation(
                        "V13",
                        "spec.packages." + name + ".version",
                        "error version string for %s is invalid: %s".formatted(name, version)));
              }
            });
    return found;
  }

  static List<Violation> uninstalls(NodeWrightWrite write) {
    List<Violation> found = new ArrayList<>();
    write
        .packages()
        .forEach(
            (name, each) -> {
              UninstallSettings uninstall = each.uninstall();
              if (uninstall != null
                  && NullDefaults.flag(uninstall.apply(), false)
                  && !NullDefaults.flag(uninstall.enabled(), false)) {
                found.add(
                    new Violation(
                        "V17",
                        "spec.packages." + name + ".uninstall.apply",
                        "uninstall.apply requires uninstall.enabled to be true"));
              }
            });
    return found;
  }

  static List<Violation> dependencyVersions(NodeWrightWrite write) {
    List<Violation> found = new ArrayList<>();
    write
        .packages()
        .forEach(
            (name, each) ->
                new TreeMap<>(NullDefaults.map(each.dependsOn()))
                    .forEach(
                        (dependency, version) -> {
                          if (NullDefaults.text(version).isEmpty()) {
                            found.add(
                                new Violation(
                                    "V19",
                                    "spec.packages.%s.dependsOn.%s".formatted(name, dependency),
                                    "DependsOn version is empty for [%s]".formatted(dependency)));
                          }
                        }));
    return found;
  }
}
