package io.nodewright.agent.record;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.config.Step;
import io.nodewright.agent.host.AgentStateDirectory;
import io.nodewright.agent.settings.ResourceId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Infers which versions one key of `spec.packages` has run on this host, from markers, package
/// copies and the version history. Needed because older agents write no [LastOperation].
final class PastRunEvidence {

  private final PackageConfig config;
  private final ResourceId id;
  private final List<CopiedPackageDirectory> copies;
  private final VersionHistory history;

  /// Whether another key in `spec.packages` has the same `package_name`. If so, the history and
  /// upstream's markers, which record no key, could belong to either key.
  private final boolean nameShared;

  PastRunEvidence(
      AgentStateDirectory state,
      PackageConfig config,
      ResourceId id,
      VersionHistory history,
      List<MarkerFile> markers)
      throws IOException {
    this.config = config;
    this.id = id;
    this.history = history;
    this.copies = CopiedPackageDirectory.all(state);
    this.nameShared = otherKeyHasMarker(markers) || otherKeyStarted(state) || otherKeyCopied(state);
  }

  /// Whether the marker certainly belongs to this package key.
  boolean own(MarkerFile marker) {
    return marker.owner().isEmpty()
        ? !nameShared && marker.name().equals(config.name())
        : marker.owner().equals(id.packageKey());
  }

  /// Whether the marker is in the directory of the version that is about to run.
  boolean current(MarkerFile marker) {
    return marker.name().equals(config.name()) && marker.version().equals(config.version());
  }

  /// When this key last ran another version or an uninstall; the epoch if nothing shows that.
  Instant otherWork(List<MarkerFile> markers) {
    List<Instant> times = new ArrayList<>(List.of(Instant.EPOCH));
    Set<String> uninstall = uninstallMarkers();
    for (MarkerFile marker : markers) {
      if (own(marker) && (!current(marker) || uninstall.contains(marker.file()))) {
        times.add(marker.written());
      }
    }
    for (CopiedPackageDirectory copy : copies) {
      if (copy.key().equals(id.packageKey()) && !copy.version().equals(id.version())) {
        times.add(copy.copied());
      }
    }
    if (!nameShared) {
      times.addAll(history.timesOfOthers(config.version()));
    }
    return Collections.max(times);
  }

  /// The marker names that only an uninstall writes.
  private Set<String> uninstallMarkers() {
    Set<String> names = markerNames(Mode.UNINSTALL);
    for (Mode mode : List.of(Mode.APPLY, Mode.UPGRADE, Mode.CONFIG, Mode.POST_INTERRUPT)) {
      if (!names.isEmpty()) {
        names.removeAll(markerNames(mode));
      }
    }
    return names;
  }

  private Set<String> markerNames(Mode mode) {
    Set<String> names = new HashSet<>();
    for (Step step : config.steps(mode)) {
      MarkerNames both = MarkerNames.of(step);
      names.add(both.legacy());
      names.add(both.fingerprintFile());
    }
    return names;
  }

  private boolean otherKeyHasMarker(List<MarkerFile> markers) {
    for (MarkerFile marker : markers) {
      if (marker.name().equals(config.name()) && isOtherKey(marker.owner())) {
        return true;
      }
    }
    return false;
  }

  private boolean otherKeyStarted(AgentStateDirectory state) throws IOException {
    for (String key : LastOperation.keys(state)) {
      if (isOtherKey(key)
          && LastOperation.read(state, key)
              .filter(start -> start.work().packageName().equals(config.name()))
              .isPresent()) {
        return true;
      }
    }
    return false;
  }

  private boolean otherKeyCopied(AgentStateDirectory state) {
    // Each NodeWright generation leaves a package copy. Read one config.json per key and version.
    Set<String> read = new HashSet<>();
    for (CopiedPackageDirectory copy : copies) {
      String version = copy.key() + " " + copy.version();
      if (!isOtherKey(copy.key()) || read.contains(version)) {
        continue;
      }
      String name = copy.packageName(state).orElse("");
      if (name.equals(config.name())) {
        return true;
      }
      if (!name.isEmpty()) {
        read.add(version);
      }
    }
    return false;
  }

  private boolean isOtherKey(String key) {
    return !key.isEmpty() && !key.equals(id.packageKey());
  }
}
