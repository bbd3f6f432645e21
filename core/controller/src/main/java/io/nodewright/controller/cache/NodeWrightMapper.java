package io.nodewright.controller.cache;

import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.seen.LiveReadRequests;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.Optional;

final class NodeWrightMapper implements ViewMapper<NodeWright, NodeWrightView> {

  @Override
  public NodeWright empty() {
    return new NodeWright();
  }

  @Override
  public Optional<NodeWrightView> view(NodeWright object) {
    return Optional.of(NodeWrightViews.of(object));
  }

  @Override
  public Difference difference(NodeWrightView before, NodeWrightView now) {
    NodeWrightView sameVersion = before.withResourceVersion(now.resourceVersion());
    return Caches.compareVersioned(before, sameVersion, now);
  }

  @Override
  public boolean mayVanish(NodeWrightView view) {
    return LiveReadRequests.mayVanish(view);
  }
}
