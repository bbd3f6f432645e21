package io.nodewright.agent.config;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// One executable of a package, and how to run it.
///
/// @param name a label; need not be unique
/// @param path relative to `skyhook_dir`
/// @param arguments as configured, with `env:NAME` references unresolved
/// @param returnCodes accepted exit codes, at least one
/// @param onHost whether it runs chrooted into the host
/// @param alwaysRuns the `idempotence` field: the script is idempotent, so the agent runs it even
///   if it has a completion marker
/// @param upgradeStep whether it gets the previous and current package versions as arguments
/// @param env variables for this step, which override the container's
public record Step(
    String name,
    String path,
    List<String> arguments,
    List<Long> returnCodes,
    boolean onHost,
    boolean alwaysRuns,
    boolean upgradeStep,
    SortedMap<String, String> env) {

  public Step {
    arguments = List.copyOf(arguments);
    returnCodes = List.copyOf(returnCodes);
    env = Collections.unmodifiableSortedMap(new TreeMap<>(env));
  }

  /// The last component of the path.
  public String baseName() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /// The accepted exit codes formatted for a message, such as `0, 3`.
  public String acceptedCodes() {
    StringBuilder codes = new StringBuilder();
    for (Long code : returnCodes) {
      codes.append(codes.isEmpty() ? "" : ", ").append(code);
    }
    return codes.toString();
  }
}
