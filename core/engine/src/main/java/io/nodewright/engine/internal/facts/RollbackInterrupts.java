package io.nodewright.engine.internal.facts;

import io.nodewright.engine.interrupt.Merge;
import io.nodewright.engine.lifecycle.ConfigKeyPattern;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.Version;
import io.nodewright.engine.revision.NodeHistory;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.revision.Rollback;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Computes the interrupts that a rollback must run on one node, from the package versions in the
/// node's history. The package record is not enough, because it names only the last version: a host
/// that rebooted for 2.0.0, and then only restarted a service for 3.0.0, still needs a reboot to
/// return to 1.0.0.
final class RollbackInterrupts {
  private final PackageSpec spec;
  private final List<PackageSpec> abandoned;

  /// The versions that ran since the node last completed `spec` or an uninstall.
  private final List<PackageRef> had = new ArrayList<>();

  /// Whether the history may be incomplete, or names a version whose revision has been deleted.
  private final boolean uncertain;

  RollbackInterrupts(PackageSpec spec, Rollback rollback, NodeHistory history) {
    this.spec = spec;
    this.abandoned =
        rollback.abandoned().stream()
            .filter(each -> each.name().equals(spec.name()) && !each.ref().equals(spec.ref()))
            .toList();
    boolean gaps = false;
    boolean reached = false;
    for (NodeRun run : history.runs().reversed()) {
      List<NodeRun.PackageStages> own =
          run.packages().stream().filter(each -> each.ref().name().equals(spec.name())).toList();
      reached = run.result() == NodeRun.Result.COMPLETE && !own.isEmpty() && settles(own.getLast());
      if (reached) {
        break;
      }
      gaps |= own.isEmpty() && run.packages().size() >= NodeRun.MAX_PACKAGES;
      own.forEach(each -> had.add(each.ref()));
    }
    this.uncertain =
        gaps
            || had.isEmpty()
            || (!reached && history.mayBeTruncated())
            || had.stream().anyMatch(ref -> undone(ref) && rollback.definition(ref).isEmpty());
  }

  /// A copy of `spec` whose install runs the merged interrupts of the versions that are rolled
  /// back.
  PackageSpec forInstall() {
    if (!(Merge.of(owed()) instanceof Interrupt.Of owed)) {
      return spec;
    }
    SortedMap<String, Interrupt.Of> interrupts = new TreeMap<>(spec.configInterrupts());
    for (PackageSpec each : abandoned) {
      interrupts.merge(
          ConfigKeyPattern.ofVersion(each.ref().version()), owed, RollbackTargets::merge);
    }
    // These keys match no config file, so the checksum stays valid.
    return spec.toBuilder().configInterrupts(interrupts).build();
  }

  /// A copy of `spec` whose uninstall also runs the interrupts of the versions that are rolled
  /// back.
  PackageSpec forUninstall() {
    List<Interrupt.Of> owed = new ArrayList<>(owed());
    if (owed.isEmpty() || (!removed() && abandonedOnNode().isEmpty())) {
      return spec;
    }
    if (spec.interrupt() instanceof Interrupt.Of own) {
      owed.add(own);
    }
    return spec.toBuilder().interrupt(Merge.of(owed)).build();
  }

  /// The config keys whose interrupts the install of `spec` must run, derived from the node's
  /// history for a package that has no record.
  List<String> changedKeys() {
    List<String> keys = new ArrayList<>();
    for (PackageSpec each : abandonedOnNode()) {
      keys.add(ConfigKeyPattern.ofVersion(each.ref().version()));
      keys.addAll(spec.checksum().changedSince(each.checksum().digest()));
    }
    return List.copyOf(spec.interrupting(keys));
  }

  /// The interrupts of the rolled-back versions that the node had, or of all of them if the history
  /// is uncertain. An unnecessary interrupt is safer than leaving such a version running.
  private List<Interrupt.Of> owed() {
    return (uncertain ? abandoned : abandonedOnNode())
        .stream()
            .map(PackageSpec::interrupt)
            .filter(Interrupt.Of.class::isInstance)
            .map(Interrupt.Of.class::cast)
            .toList();
  }

  private List<PackageSpec> abandonedOnNode() {
    return abandoned.stream().filter(each -> had.contains(each.ref())).toList();
  }

  private boolean settles(NodeRun.PackageStages ran) {
    return ran.stages().contains(Stage.UNINSTALL) || (!removed() && ran.ref().equals(spec.ref()));
  }

  private boolean undone(PackageRef ref) {
    return removed() || Version.lower(spec.ref().version(), ref.version());
  }

  private boolean removed() {
    return spec.undo() == PackageSpec.Undo.REMOVE;
  }
}
