package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.pod.PodViews;
import io.nodewright.api.seen.PodWatch;
import io.nodewright.api.seen.PodWatches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.rollout.LabelSelector;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/// Watches workload pods on demand, with a cache for each watch.
public final class PodCaches implements PodWatches {
  private final KubeApi api;
  private final ViewMapper<Pod, PodView> mapper;

  public PodCaches(KubeApi api, String namespace) {
    this.api = api;
    this.mapper = new UidMapper<>(Pod::new, new PodViews(namespace)::of);
  }

  @Override
  public PodWatch ofNode(String node, Runnable changed) {
    return watch(Query.all(Pod.class).withField("spec.nodeName", node), changed);
  }

  @Override
  public PodWatch ofSelector(LabelSelector selector, Runnable changed) {
    return watch(Query.all(Pod.class).matching(selector), changed);
  }

  private PodWatch watch(Query<Pod> query, Runnable changed) {
    TrimmedCache<Pod, PodView> cache = new TrimmedCache<>(mapper, (_, _) -> changed.run());
    AtomicBoolean listed = new AtomicBoolean();
    KubeApi.Watch watch =
        api.watch(
            query,
            cache,
            _ -> {
              listed.set(true);
              changed.run();
            });
    return new PodWatch() {
      @Override
      public boolean known() {
        return listed.get();
      }

      @Override
      public List<PodView> pods() {
        return List.copyOf(cache.views().values());
      }

      @Override
      public void close() {
        watch.stop().run();
      }
    };
  }
}
