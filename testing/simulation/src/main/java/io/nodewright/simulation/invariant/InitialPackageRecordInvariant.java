package io.nodewright.simulation.invariant;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.node.NodeStates;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.node.Host.PackageInstallKey;
import io.nodewright.simulation.node.LibraryMark;
import io.nodewright.simulation.server.Change;
import java.util.HashSet;
import java.util.Set;

/// Invariant `V-new-record`: the operator never rebuilds a package record from a Job or Pod. To
/// check this, each new record must be in progress, with no restarts, at a first stage: `apply`,
/// `upgrade`, a `config` in their place, or the `uninstall` of a version that is still on the host.
///
/// Other invariants believe a record that says `config` is its first stage, so this one checks that
/// the package really has no earlier steps.
final class InitialPackageRecordInvariant implements Invariant {

  private final Set<PackageInstallKey> configOnly = new HashSet<>();

  @Override
  public String id() {
    return "V-new-record";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    NodeWrightView view = context.state().nodeWrights().get(change.name());
    if (change.after() instanceof NodeWright && view != null) {
      view.spec().packages().values().stream()
          .filter(LibraryMark::on)
          .forEach(spec -> configOnly.add(new PackageInstallKey(view.name(), spec.name())));
    }
    for (PackageRecordChange entry : PackageRecordChange.of(context.state(), change)) {
      if (entry.after().stream().anyMatch(after -> after.pending().firstStage())
          && !configOnly.contains(new PackageInstallKey(entry.nodeWright(), entry.ref().name()))) {
        findings.violated(id(), context.at(), entry + ": a stage that has steps was skipped");
      }
      if (!entry.created()) {
        continue;
      }
      findings.checked(id());
      PackageRecord after = entry.after().getFirst();
      boolean begins =
          (after.installing() || (after.stage() == Stage.UNINSTALL && remembered(context, entry)))
              && after.state() == StageState.IN_PROGRESS
              && after.restarts() == 0;
      if (!begins) {
        findings.violated(id(), context.at(), entry + ": that is not a first stage");
      }
    }
  }

  /// Whether the version is still on the host without a record: a reset removed the record, or an
  /// unfinished upgrade replaced it.
  private static boolean remembered(CheckContext context, PackageRecordChange entry) {
    String managed =
        NullDefaults.map(entry.node().getMetadata().getAnnotations())
            .getOrDefault(Keys.managed(entry.nodeWright()), "{}");
    return NodeState.entriesOf(NodeStates.read(managed)).containsKey(entry.ref())
        || context.state().entries(entry.node(), entry.nodeWright()).values().stream()
            .filter(other -> other.ref().name().equals(entry.ref().name()))
            .anyMatch(other -> other.pending().replaces().version().equals(entry.ref().version()));
  }
}
