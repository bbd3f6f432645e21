package io.nodewright.operator.admission;

import io.nodewright.api.admission.RecordedPackages;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.snapshot.NodeView;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.Supplier;

/// Reads a NodeWright's package state from the nodes that it selects. The NodeWright's status can
/// be stale, truncated or lost, so it is only a fallback for nodes that are not cached.
public record RecordedPackagesLookup(Supplier<Collection<NodeView>> nodes)
    implements Function<NodeWright, RecordedPackages> {

  @Override
  public RecordedPackages apply(NodeWright stored) {
    return RecordedPackages.onNodes(NodeWrightViews.of(stored), nodes.get())
        .and(RecordedPackages.inStatus(stored));
  }
}
