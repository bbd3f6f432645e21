package io.nodewright.cli.plan;

import io.nodewright.cli.explain.TimeLeft;
import io.nodewright.engine.rollout.Scheduling;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The result of `plan`. Component names are the keys of its JSON output.
///
/// @param blockers waits that need a user to act or a workload to finish
/// @param waits delays that end by themselves, and approvals
/// @param drift what the latest rechecks have found, whether or not it will be repaired
/// @param windows the MaintenancePolicies whose windows a rollout waits for
/// @param unchecked anything that could not be read or predicted
/// @param suggestions settings that would make a rollout faster or less disruptive
public record Plan(
    Summary summary,
    List<Resource> resources,
    List<Rollout> rollouts,
    List<WaitCause> blockers,
    List<WaitCause> waits,
    List<WaitCause> drift,
    List<NextWindows> windows,
    List<String> warnings,
    List<String> unchecked,
    List<String> suggestions) {

  /// Totals over all rollouts.
  ///
  /// @param changes whether any object in the input would change or still has work to do
  /// @param nodes nodes that run at least one stage
  /// @param maxNodesDown the most nodes cordoned for a rollout at one time
  /// @param upperBound whether the counts include interrupts that a host may not need
  public record Summary(
      boolean changes,
      int nodes,
      int batches,
      int reboots,
      int serviceRestarts,
      int evictions,
      int maxNodesDown,
      boolean upperBound) {}

  /// An object in the input, and how it changes.
  ///
  /// @param diff empty unless the object is updated
  public record Resource(String kind, String name, Change change, List<FieldChange> diff) {}

  /// A field of a spec, with its removed and added lines, which start with `-` and `+`.
  public record FieldChange(String field, List<String> lines) {}

  public enum Change {
    CREATE,
    UPDATE,
    DELETE,
    UNCHANGED;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The predicted rollout of one NodeWright.
  ///
  /// @param finishes whether it completes once the pods that block drains are gone
  /// @param batches for a rolling strategy, only the order in which nodes start
  /// @param timeLeft null if there is no estimate
  public record Rollout(
      String nodeWright,
      boolean finishes,
      int selected,
      List<String> entering,
      List<String> leaving,
      List<Group> groups,
      List<Batch> batches,
      List<Eviction> evictions,
      Scheduling scheduling,
      TimeLeft.@Nullable Summary timeLeft) {}

  /// Nodes that run the same stages and interrupts.
  ///
  /// @param stages each package's stages in order, keyed by `package:version`
  /// @param interrupts in order; packages that share one interrupt count once
  public record Group(
      List<String> nodes, Map<String, List<String>> stages, List<Disruption> interrupts) {}

  /// One interrupt of a node.
  public record Disruption(String type, List<String> services) {}

  /// Nodes that start together.
  ///
  /// @param started whether the batch was already running when the plan was made
  public record Batch(String compartment, boolean started, List<String> nodes) {}

  /// A pod that a drain evicts or deletes.
  public record Eviction(String node, String namespace, String name) {}

  /// When a MaintenancePolicy's windows open next.
  ///
  /// @param openings the next three start times, in RFC 3339 and UTC
  public record NextWindows(String maintenancePolicy, List<String> openings) {}

  /// A wait reason and the nodes that it affects. `nodes` is empty if it affects the whole
  /// NodeWright.
  public record WaitCause(
      String nodeWright, String reason, String message, String remedy, List<String> nodes) {}
}
