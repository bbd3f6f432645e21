package io.nodewright.cli.plan;

import io.nodewright.api.internal.ReachWarnings;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Version;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.revision.RolloutSettings;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.snapshot.NodeWrightSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// Warnings about NodeWright specs that are valid but risky.
final class RiskWarnings {
  private RiskWarnings() {}

  static List<String> of(NodeWrightView view, int selected) {
    NodeWrightSpec spec = view.spec();
    List<String> found = new ArrayList<>();
    if (selected > 1
        && spec.budget() instanceof Budget.Unset
        && spec.deploymentPolicy().isEmpty()) {
      found.add(
          "no budget limits how many of its %d nodes change at once; set interruptionBudget or deploymentPolicy"
              .formatted(selected));
    }
    if (view.deleting()) {
      return found;
    }
    if (spec.nodeSelector().empty()) {
      found.add("nodeSelectors is empty, which selects every node, including the control plane");
    } else if (selected == 0) {
      found.add(ReachWarnings.NO_NODE);
    }
    if (spec.runtimeRequired()) {
      found.add(
          spec.sequencing() == Sequencing.ALL
              ? "sequencing: all with runtimeRequired can deadlock: one failed node can keep every new node tainted; prefer sequencing: node"
              : "with runtimeRequired, a failing package keeps new nodes tainted; try it on a few nodes first");
    }

    return found;
  }

  static Optional<String> barrier(NodeWrightView earlier, NodeWrightView later) {
    if (earlier.spec().sequencing() != Sequencing.ALL
        || earlier.spec().priority() >= later.spec().priority()
        || earlier.disabled()
        || earlier.deleting()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s: with sequencing: all, one failed or ignored node would stop %s on every node%s"
            .formatted(
                earlier.name(),
                later.name(),
                later.spec().runtimeRequired() ? " and keep new nodes tainted" : ""));
  }

  /// Warns about changes that a rollback would leave on the hosts, and about `onFailure: Rollback`
  /// with no revision to return to.
  ///
  /// @param view the NodeWright with the packages of the revision in effect
  static List<String> ofRollback(NodeWrightView view, Revisions revisions) {
    List<String> risks = new ArrayList<>();
    SortedMap<String, PackageSpec> packages = view.spec().packages();
    String id = RevisionId.of(packages);
    if (revisions.rollout(id, Instant.EPOCH).result() == RevisionState.Result.COMPLETE) {
      return risks;
    }
    for (PackageSpec undone :
        view.rollback().active() ? view.rollback().abandoned() : List.<PackageSpec>of()) {
      PackageSpec earlier = packages.get(undone.name());
      if (!undone.uninstallEnabled()
          && (earlier == null || Version.lower(earlier.ref().version(), undone.ref().version()))) {
        risks.add(
            "%s does not have uninstall.enabled, so %s"
                .formatted(
                    undone.ref().shown(),
                    earlier == null
                        ? "its changes stay on the hosts"
                        : "version " + earlier.ref().version() + " is applied on top of it"));
      }
    }
    if (view.spec().rollout().onFailure() == RolloutSettings.OnFailure.ROLLBACK
        && !view.rollback().active()
        && revisions.rollbackTarget(id).isEmpty()) {
      risks.add(
          "no earlier revision has completed, so onFailure: Rollback only stops this rollout");
    }
    return risks;
  }
}
