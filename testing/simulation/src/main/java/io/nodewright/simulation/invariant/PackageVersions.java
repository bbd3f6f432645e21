package io.nodewright.simulation.invariant;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.PackageDefinition;
import java.util.SortedMap;
import java.util.TreeMap;

record PackageVersions(SortedMap<String, String> byPackage) {

  PackageVersions {
    byPackage = new TreeMap<>(byPackage);
  }

  static PackageVersions of(NodeWright nodeWright) {
    SortedMap<String, String> versions = new TreeMap<>();
    NullDefaults.map(nodeWright.getSpec().packages())
        .forEach(
            (String name, PackageDefinition of) ->
                versions.put(name, NullDefaults.text(of.version())));
    return new PackageVersions(versions);
  }

  /// The versions in effect, which differ from the spec's after an automatic rollback.
  static PackageVersions inEffect(CheckContext context, NodeWright nodeWright) {
    SortedMap<String, String> versions = new TreeMap<>();
    context
        .state()
        .views()
        .nodeWright(nodeWright)
        .spec()
        .packages()
        .forEach((name, spec) -> versions.put(name, spec.ref().version()));
    return new PackageVersions(versions);
  }

  /// Whether any of these packages has a different version in the later snapshot.
  boolean changedIn(PackageVersions later) {
    return byPackage.entrySet().stream()
        .anyMatch(
            each -> {
              String now = later.byPackage.get(each.getKey());
              return now != null && !now.equals(each.getValue());
            });
  }
}
