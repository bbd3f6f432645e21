package io.nodewright.packages.trial;

import io.nodewright.agent.validate.PackageValidation;
import io.nodewright.packages.PackageFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// The inputs of a [TrialRun], which tests a package on a disposable local host.
///
/// @param before the older version to test an upgrade from; empty for none
/// @param change new values for testing a config update; empty for none
/// @param environment the package's `env` in the NodeWright
/// @param interrupt the JSON payload that the operator would pass to the agent; empty for none
/// @param stages the names of the stages to run; empty for all
/// @param recheck whether to look for drift once the package is installed
/// @param timeout the time limit for each run of the agent
/// @param seeds directories whose files are copied to the host before the first stage
public record TrialPlan(
    PackageFolder underTest,
    List<PackageFolder> before,
    SortedMap<String, String> config,
    SortedMap<String, String> change,
    SortedMap<String, String> labels,
    SortedMap<String, String> environment,
    String interrupt,
    Set<String> stages,
    boolean recheck,
    Duration timeout,
    List<Path> seeds) {

  public TrialPlan {
    config.keySet().forEach(TrialPlan::requireKey);
    change.keySet().forEach(TrialPlan::requireKey);
    seeds = List.copyOf(seeds);
    before = List.copyOf(before);
    config = copy(config);
    change = copy(change);
    labels = copy(labels);
    environment = copy(environment);
    stages = new TreeSet<>(stages);
  }

  private static SortedMap<String, String> copy(Map<String, String> map) {
    return Collections.unmodifiableSortedMap(new TreeMap<>(map));
  }

  boolean wants(String stage) {
    return stages.isEmpty() || stages.contains(stage);
  }

  private static void requireKey(String key) {
    if (!PackageValidation.isConfigMapKey(key)) {
      throw new IllegalArgumentException(
          "invalid config key \""
              + key
              + "\": use only letters, digits, \"-\", \"_\" and \".\"; to read a value from a file,"
              + " use --config-file KEY=FILE");
    }
  }
}
