package io.nodewright.engine.internal.plan.drain;

import io.nodewright.engine.action.EventType;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.drain.CordonRelease;
import io.nodewright.engine.drain.DrainTexts;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;

/// Releases the NodeWright's cordon.
public final class Uncordon {

  private Uncordon() {}

  public static void run(NodeContext node, NodePlanBuilder work) {
    if (!node.record().cordons()) {
      return;
    }
    CordonRelease release = CordonRelease.of(node.node().cordon(node.context().name()));
    switch (release) {
      case CordonRelease.Nothing _ -> {
        return;
      }
      case CordonRelease.Leave _ -> work.edit(new NodeEdit.ReleaseCordon(false));
      case CordonRelease.Uncordon _ -> work.edit(new NodeEdit.ReleaseCordon(true));
    }
    work.emit(EventType.UNCORDONED, DrainTexts.released(node.context().name(), release));
  }
}
