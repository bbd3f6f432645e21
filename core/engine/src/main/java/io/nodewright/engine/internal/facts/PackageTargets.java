package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.InstalledVersion;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageProgress;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.NodeHistory;
import io.nodewright.engine.revision.Rollback;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The desired state of a NodeWright's packages: the spec, and its ConfigMaps' current data.
///
/// @param wanted the spec's packages by name, adjusted by [RollbackTargets] during a rollback
/// @param delivered those packages with their ConfigMaps' data; the same instance as `wanted`
///   unless a ConfigMap does not have the spec's latest data yet
/// @param configData the data of each package version that has a ConfigMap
/// @param inheritedKeys the changed config keys of each package, which earlier versions of the
///   operator kept only in the status
/// @param earlierInterrupts in a deletion under `pauseAt`, those of the last completed revision.
///   Nobody has approved the spec's for the nodes that still run it.
public record PackageTargets(
    SortedMap<String, PackageSpec> wanted,
    SortedMap<String, PackageSpec> delivered,
    SortedMap<PackageRef, SortedMap<String, String>> configData,
    SortedMap<String, List<String>> inheritedKeys,
    boolean deleting,
    Rollback rollback,
    SortedMap<PackageRef, Interrupt> earlierInterrupts) {

  public static PackageTargets of(FleetSnapshot snapshot, NodeWrightView view) {
    SortedMap<PackageRef, SortedMap<String, String>> data = new TreeMap<>();
    for (ConfigMapView map : snapshot.configMaps().values()) {
      if (map.nodeWright().equals(view.name()) && usable(map, view)) {
        data.put(map.ref(), map.data());
      }
    }
    SortedMap<String, PackageSpec> wanted =
        RollbackTargets.packages(view.spec().packages(), view.rollback());
    SortedMap<String, PackageSpec> delivered = wanted;
    for (PackageSpec spec : wanted.values()) {
      SortedMap<String, String> stored = data.get(spec.ref());
      if (stored != null && !stored.equals(spec.configMap())) {
        delivered = with(delivered, spec.withConfigMap(stored));
      }
    }
    return new PackageTargets(
        wanted,
        delivered,
        data,
        inheritedKeys(view),
        view.deleting(),
        view.rollback(),
        earlierInterrupts(snapshot, view));
  }

  private static SortedMap<PackageRef, Interrupt> earlierInterrupts(
      FleetSnapshot snapshot, NodeWrightView view) {
    SortedMap<PackageRef, Interrupt> interrupts = new TreeMap<>();
    if (view.deleting()
        && !view.spec().rollout().pauseAt().isEmpty()
        && !view.rollback().undoes()) {
      snapshot.revisionsOf(view).lastCompleted().stream()
          .flatMap(each -> each.packages().values().stream())
          .forEach(spec -> interrupts.put(spec.ref(), spec.interrupt()));
    }
    return interrupts;
  }

  /// Whether Jobs may mount the ConfigMap. The ConfigMap of an earlier package version may lack an
  /// owner, because the operator orphans it to keep it for an uninstall.
  static boolean usable(ConfigMapView map, NodeWrightView view) {
    PackageSpec spec = view.spec().packages().get(map.ref().name());
    boolean earlier = spec == null || !spec.ref().equals(map.ref());
    return !map.deleting()
        && (map.ownerUid().equals(view.uid()) || (earlier && map.ownerUid().isEmpty()));
  }

  /// The packages with their ConfigMaps' current data, plus the interrupts that a rollback must run
  /// on a node with this history.
  SortedMap<String, PackageSpec> deliveredTo(NodeHistory history) {
    if (rollback.abandoned().isEmpty()) {
      return delivered;
    }
    SortedMap<String, PackageSpec> specs = new TreeMap<>(delivered);
    specs.replaceAll(
        (_, spec) -> {
          RollbackInterrupts owed = new RollbackInterrupts(spec, rollback, history);
          return uninstalls(spec) ? owed.forUninstall() : owed.forInstall();
        });
    return specs;
  }

  boolean uninstalls(PackageSpec spec) {
    return PackageProgress.uninstallRequested(spec, deleting);
  }

  /// The package with the version, image and config that were installed, for an uninstall.
  PackageSpec asInstalled(PackageSpec spec, InstalledVersion version) {
    PackageSpec installed = spec.at(version);
    return withStoredConfig(
        installed.toBuilder()
            .interrupt(earlierInterrupts.getOrDefault(installed.ref(), spec.interrupt()))
            .build());
  }

  /// The uninstall that a rollback to `spec` must run first on a host that has `version`, if any.
  public Optional<PackageSpec> undo(PackageSpec spec, InstalledVersion version) {
    return deleting || uninstalls(spec)
        ? Optional.empty()
        : RollbackTargets.uninstall(spec, version, rollback).map(this::withStoredConfig);
  }

  private PackageSpec withStoredConfig(PackageSpec spec) {
    SortedMap<String, String> data = configData.get(spec.ref());
    return data == null ? spec : spec.withConfigMap(data);
  }

  static SortedMap<String, PackageSpec> with(
      SortedMap<String, PackageSpec> packages, PackageSpec spec) {
    SortedMap<String, PackageSpec> copy = new TreeMap<>(packages);
    copy.put(spec.name(), spec);
    return copy;
  }

  private static SortedMap<String, List<String>> inheritedKeys(NodeWrightView view) {
    SortedMap<String, List<String>> keys = new TreeMap<>(view.status().configUpdates());
    keys.keySet().retainAll(view.spec().packages().keySet());
    return keys;
  }
}
