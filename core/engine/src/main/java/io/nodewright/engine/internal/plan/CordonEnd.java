package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.drain.CordonRelease;
import io.nodewright.engine.drain.DrainTexts;
import io.nodewright.engine.internal.facts.NodeContext;

/// Releases the NodeWright's cordon.
final class CordonEnd {

  private CordonEnd() {}

  /// Releases what the NodeWright holds, with the patch of this reconcile.
  static void run(NodeContext node, NodeWork work) {
    if (!node.record().cordons()) {
      return; // nearly always
    }
    CordonRelease release = CordonRelease.of(node.node().cordon(node.context().name()));
    switch (release) {
      case CordonRelease.Nothing _ -> {
        return;
      }
      case CordonRelease.Leave _ -> work.edit(new NodeEdit.ReleaseCordon(false));
      case CordonRelease.Uncordon _ -> work.edit(new NodeEdit.ReleaseCordon(true));
    }
    work.then(
        node.event(
            false, "Cordon", "Uncordon", DrainTexts.released(node.context().name(), release)));
  }
}
