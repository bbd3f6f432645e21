package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.Keys;
import io.nodewright.api.pod.PodViews;
import io.nodewright.api.seen.PodWatch;
import io.nodewright.api.seen.PodWatches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.rollout.LabelSelector;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Watches workload pods on demand, with a cache for each watch.
///
/// A node's watch leaves out pods with the package label, whose many updates already arrive through
/// [Caches]. A selector cannot limit that to the operator's namespace, so one shared watch, which
/// is normally empty, finds pods with that label in other namespaces.
public final class PodCaches implements PodWatches, AutoCloseable {
  private final KubeApi api;
  private final String namespace;
  private final Runnable lookalikeChanged;
  private final ViewMapper<Pod, PodView> mapper;
  private @Nullable PodWatch lookalikes;

  /// @param lookalikeChanged called when the shared watch has synced, or one of its pods changes
  public PodCaches(KubeApi api, String namespace, Runnable lookalikeChanged) {
    this.api = api;
    this.namespace = namespace;
    this.lookalikeChanged = lookalikeChanged;
    this.mapper = new UidMapper<>(Pod::new, new PodViews(namespace)::of);
  }

  /// Whether the watch that [#ofNode] returns for the pod's node includes the pod.
  public static boolean shows(PodView pod, String namespace) {
    return !pod.ref().namespace().equals(namespace) || !pod.labels().containsKey(Keys.PACKAGE);
  }

  @Override
  public PodWatch ofNode(String node, Runnable changed) {
    Query<Pod> query =
        Query.all(Pod.class).withField("spec.nodeName", node).withoutLabel(Keys.PACKAGE);
    return new NodeWatch(node, watch(query, changed), lookalikes());
  }

  @Override
  public PodWatch ofSelector(LabelSelector selector, Runnable changed) {
    return watch(Query.all(Pod.class).matching(selector), changed);
  }

  @Override
  public synchronized void close() {
    if (lookalikes != null) {
      lookalikes.close();
      lookalikes = null;
    }
  }

  private synchronized PodWatch lookalikes() {
    if (lookalikes == null) {
      lookalikes =
          watch(Query.all(Pod.class).outside(namespace).withLabel(Keys.PACKAGE), lookalikeChanged);
    }
    return lookalikes;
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

  private record NodeWatch(String node, PodWatch own, PodWatch shared) implements PodWatch {
    @Override
    public boolean known() {
      return own.known() && shared.known();
    }

    @Override
    public List<PodView> pods() {
      return Stream.concat(
              own.pods().stream(), shared.pods().stream().filter(pod -> pod.node().equals(node)))
          .toList();
    }

    @Override
    public void close() {
      own.close();
    }
  }
}
