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

/// Caches the decoded views of stored objects for the cluster state and all invariants. Stored
/// objects are immutable, so they are looked up by identity.
public final class StoredViews {

  private final Views<NodeWright, NodeWrightView> nodeWrights =
      new Views<>(
          (stored, known) ->
              known == null
                  ? NodeWrightViews.of(stored)
                  : NodeWrightViews.of(stored, known.object, known.view));
  private final Views<Job, Optional<JobFacts>> jobs = new Views<>((job, _) -> JobViews.of(job));

  StoredViews() {}

  public NodeWrightView nodeWright(NodeWright stored) {
    return nodeWrights.of(stored);
  }

  /// The decoded Job; empty if the operator did not create it.
  public Optional<JobFacts> job(Job stored) {
    return jobs.of(stored);
  }

  /// Caches two versions of each object, because a change is checked against both its old and its
  /// new state.
  private static final class Views<T extends HasMetadata, V> {

    private final BiFunction<T, @Nullable Seen<T, V>, V> codec;
    private final Map<String, Latest<T, V>> byUid = new HashMap<>();

    private Views(BiFunction<T, @Nullable Seen<T, V>, V> codec) {
      this.codec = codec;
    }

    @SuppressWarnings("ReferenceEquality") // stored objects are immutable
    private V of(T stored) {
      Latest<T, V> known = byUid.get(stored.getMetadata().getUid());
      Seen<T, V> newest = known == null ? null : known.newest;
      if (newest != null && newest.object == stored) {
        return newest.view;
      }
      if (known != null && known.before != null && known.before.object == stored) {
        return known.before.view;
      }
      V view = codec.apply(stored, newest);
      byUid.put(stored.getMetadata().getUid(), new Latest<>(new Seen<>(stored, view), newest));
      return view;
    }
  }

  private record Seen<T, V>(T object, V view) {}

  private record Latest<T, V>(Seen<T, V> newest, @Nullable Seen<T, V> before) {}
}
