package io.nodewright.api.job;

import io.nodewright.api.Keys;
import io.nodewright.api.Names;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.Version;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The labels on the operator's Jobs and their Pods.
final class JobLabels {

  private JobLabels() {}

  /// The labels of a Job, in a mutable map that the caller may extend.
  static Map<String, String> of(JobKey key, long generation) {
    Map<String, String> labels = new TreeMap<>();
    labels.put(Keys.NAME, key.nodeWright());
    labels.put(Keys.PACKAGE, Names.packageLabel(key.ref()));
    labels.put(Keys.STAGE, key.word());
    labels.put(Keys.NODE, Names.labelValue(key.node()));
    labels.put(Keys.GENERATION, Long.toString(generation));
    labels.put("velero.io/exclude-from-backup", Keys.TRUE);
    return labels;
  }

  /// Identifies a Job from its labels alone; empty if the package or stage cannot be parsed.
  static Optional<JobKey> key(Map<String, String> labels, String nodeWright, String node) {
    Optional<PackageRef> ref = refOf(NullDefaults.text(labels.get(Keys.PACKAGE)));
    Optional<Stage> stage = Stage.of(NullDefaults.text(labels.get(Keys.STAGE)));
    return ref.isPresent() && stage.isPresent()
        ? Optional.of(new JobKey(nodeWright, ref.get(), stage.get(), node))
        : Optional.empty();
  }

  /// Splits `<package>-<version>` at the first hyphen that follows a letter and precedes a valid
  /// version.
  private static Optional<PackageRef> refOf(String label) {
    for (int dash = label.indexOf('-'); dash >= 0; dash = label.indexOf('-', dash + 1)) {
      String version = label.substring(dash + 1);
      if (dash > 0
          && Character.isLetter(label.charAt(dash - 1))
          && Version.parse(version).isPresent()) {
        PackageRef ref = new PackageRef(label.substring(0, dash), version);
        return Names.packageLabel(ref).equals(label) ? Optional.of(ref) : Optional.empty();
      }
    }
    return Optional.empty();
  }
}
