package io.nodewright.simulation.server;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.job.JobViews;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Decodes each stored object once, and shares the result between the cluster state and all
/// invariants. Stored objects are immutable, so the cache compares them by identity.
public final class DecodedObjectCache {

  private final ViewCache<NodeWright, NodeWrightView> nodeWrights =
      new ViewCache<>(
          (stored, known) ->
              known == null
                  ? NodeWrightViews.of(stored)
                  : NodeWrightViews.of(stored, known.object, known.view));
  private final SpecHistory specs = new SpecHistory();
  private final ViewCache<NodeWright, NodeWrightView> inEffect =
      new ViewCache<>((stored, _) -> specs.inEffect(nodeWrights.of(stored)));
  private final ViewCache<Job, Optional<JobFacts>> jobs =
      new ViewCache<>((job, _) -> JobViews.of(job));

  DecodedObjectCache() {}

  /// The decoded NodeWright, with the packages of the revision in effect.
  public NodeWrightView nodeWright(NodeWright stored) {
    return inEffect.of(stored);
  }

  /// The decoded Job; empty if the operator did not create it.
  public Optional<JobFacts> job(Job stored) {
    return jobs.of(stored);
  }

  /// Caches two versions of each object, because a change is checked against both its old and its
  /// new state.
  private static final class ViewCache<T extends HasMetadata, V> {

    private final BiFunction<T, @Nullable Decoded<T, V>, V> codec;
    private final Map<String, RecentVersions<T, V>> byUid = new HashMap<>();

    private ViewCache(BiFunction<T, @Nullable Decoded<T, V>, V> codec) {
      this.codec = codec;
    }

    @SuppressWarnings("ReferenceEquality") // stored objects are immutable
    private V of(T stored) {
      RecentVersions<T, V> known = byUid.get(stored.getMetadata().getUid());
      Decoded<T, V> newest = known == null ? null : known.newest;
      if (newest != null && newest.object == stored) {
        return newest.view;
      }
      if (known != null && known.before != null && known.before.object == stored) {
        return known.before.view;
      }
      V view = codec.apply(stored, newest);
      byUid.put(
          stored.getMetadata().getUid(), new RecentVersions<>(new Decoded<>(stored, view), newest));
      return view;
    }
  }

  private record Decoded<T, V>(T object, V view) {}

  private record RecentVersions<T, V>(Decoded<T, V> newest, @Nullable Decoded<T, V> before) {}
}
