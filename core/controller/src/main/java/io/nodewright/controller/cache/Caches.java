package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.job.AttemptViews;
import io.nodewright.api.job.ConfigMapViews;
import io.nodewright.api.job.OwnedAttempt;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.resource.ControllerRevisions;
import io.nodewright.api.resource.PolicyViews;
import io.nodewright.api.seen.EnqueueRules;
import io.nodewright.api.seen.Enqueuer;
import io.nodewright.api.seen.JobsByNode;
import io.nodewright.api.seen.LiveReadRequests;
import io.nodewright.api.seen.Origin;
import io.nodewright.api.seen.ViewChange;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.MetadataView;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PolicyView;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The controller's informer caches.
public final class Caches {

  private final JobsByNode jobsByNode = new JobsByNode();
  private final TrimmedCache<Node, NodeView> nodes;
  private final TrimmedCache<NodeWright, NodeWrightView> nodeWrights;
  private final TrimmedCache<DeploymentPolicy, PolicyView> policies;
  private final TrimmedCache<Job, JobFacts> jobs;
  private final TrimmedCache<Pod, OwnedAttempt> attempts;
  private final TrimmedCache<ConfigMap, ConfigMapView> configMaps;
  private final TrimmedCache<ConfigMap, MetadataView> metadata;
  private final TrimmedCache<ControllerRevision, RevisionView> revisions;

  /// @param queue receives the NodeWrights that a watch event concerns
  /// @param missingObjects verifies that objects which left a watch are deleted
  public Caches(Enqueuer queue, LiveReadRequests missingObjects) {
    EnqueueRules enqueueRules = new EnqueueRules(queue, jobsByNode);
    NodeViews nodeViews = new NodeViews();
    nodes =
        new TrimmedCache<>(
            mapper(Node::new, node -> Optional.of(nodeViews.of(node)), Caches::compareNodes),
            (_, origin) -> enqueueRules.anything(origin));
    nodeWrights =
        new TrimmedCache<>(
            new NodeWrightMapper(),
            verifying((_, origin) -> enqueueRules.anything(origin), missingObjects::nodeWright));
    policies =
        new TrimmedCache<>(
            mapper(
                DeploymentPolicy::new,
                each -> Optional.of(PolicyViews.of(each)),
                Caches::compareViews),
            (_, origin) -> enqueueRules.anything(origin));
    jobs =
        new TrimmedCache<>(
            new JobMapper(),
            jobsByNode::jobChanged,
            verifying(enqueueRules::job, missingObjects::job));
    attempts =
        new TrimmedCache<>(
            mapper(Pod::new, AttemptViews::of, Caches::compareViews, LiveReadRequests::mayVanish),
            jobsByNode::attemptChanged,
            verifying(enqueueRules::attempt, missingObjects::attempt));
    configMaps =
        new TrimmedCache<>(
            mapper(ConfigMap::new, ConfigMapViews::ofPackage, Caches::compareConfigMaps),
            enqueueRules::configMap);
    metadata =
        new TrimmedCache<>(
            mapper(ConfigMap::new, ConfigMapViews::ofNode, Caches::compareViews), (_, _) -> {});
    revisions =
        new TrimmedCache<>(
            mapper(ControllerRevision::new, ControllerRevisions::view, Caches::compareViews),
            (_, origin) -> enqueueRules.anything(origin));
  }

  /// Starts the watch of each cache.
  ///
  /// @return completes when all have synced
  public CompletableFuture<Void> watch(KubeApi api, String namespace) {
    return CompletableFuture.allOf(
        watch(api, Query.all(Node.class), nodes),
        watch(api, Query.all(NodeWright.class), nodeWrights),
        watch(api, Query.all(DeploymentPolicy.class), policies),
        watch(api, Query.in(namespace, Job.class).withLabel(Keys.NAME), jobs),
        watch(api, Query.in(namespace, Pod.class).withLabel(Keys.NAME), attempts),
        watch(api, Query.in(namespace, ConfigMap.class).withLabel(Keys.NAME), configMaps),
        watch(api, Query.in(namespace, ConfigMap.class).withLabel(Keys.NODE_METADATA), metadata),
        watch(api, Query.in(namespace, ControllerRevision.class).withLabel(Keys.NAME), revisions));
  }

  /// Has each cache corrected if its watch loses an event.
  public void verifyWith(CacheVerifier verifier, JobReads jobReads) {
    verifier.add(Node.class, nodes);
    verifier.add(NodeWright.class, nodeWrights);
    verifier.add(DeploymentPolicy.class, policies);
    verifier.add(Job.class, jobs, (_, job) -> jobReads.reread(job));
    verifier.add(Pod.class, attempts);
    verifier.add(ConfigMap.class, configMaps);
    verifier.add(ConfigMap.class, metadata);
    verifier.add(ControllerRevision.class, revisions);
  }

  private static <T extends HasMetadata> CompletableFuture<Void> watch(
      KubeApi api, Query<T> query, TrimmedCache<T, ?> cache) {
    return api.watch(query, cache, cache::listed).synced();
  }

  public TrimmedCache<Node, NodeView> nodes() {
    return nodes;
  }

  public TrimmedCache<NodeWright, NodeWrightView> nodeWrights() {
    return nodeWrights;
  }

  public TrimmedCache<DeploymentPolicy, PolicyView> policies() {
    return policies;
  }

  public TrimmedCache<Job, JobFacts> jobs() {
    return jobs;
  }

  /// The pods of the operator's Jobs. Each pod is one attempt at a stage.
  public TrimmedCache<Pod, OwnedAttempt> attempts() {
    return attempts;
  }

  /// Package ConfigMaps.
  public TrimmedCache<ConfigMap, ConfigMapView> configMaps() {
    return configMaps;
  }

  /// Node-metadata ConfigMaps.
  public TrimmedCache<ConfigMap, MetadataView> metadata() {
    return metadata;
  }

  public TrimmedCache<ControllerRevision, RevisionView> revisions() {
    return revisions;
  }

  /// Whether the key's NodeWright exists and, if the key names a node, that node exists too.
  public boolean ownersExist(JobKey key) {
    return nodeWrights.view(key.nodeWright()).isPresent()
        && (key.node().isEmpty() || nodes.view(key.node()).isPresent());
  }

  SortedMap<String, List<JobFacts>> jobsByNode() {
    return jobsByNode.current();
  }

  private static <V> TrimmedCache.Listener<V> verifying(
      TrimmedCache.Listener<V> changes, Consumer<V> missingObjects) {
    return new TrimmedCache.Listener<>() {
      @Override
      public void changed(ViewChange<V> change, Origin origin) {
        changes.changed(change, origin);
      }

      @Override
      public void missing(V view) {
        missingObjects.accept(view);
      }
    };
  }

  private static <T extends HasMetadata, V> ViewMapper<T, V> mapper(
      Supplier<T> empty,
      Function<T, Optional<V>> view,
      BiFunction<V, V, ViewMapper.Difference> difference) {
    return mapper(empty, view, difference, _ -> true);
  }

  private static <T extends HasMetadata, V> ViewMapper<T, V> mapper(
      Supplier<T> empty,
      Function<T, Optional<V>> view,
      BiFunction<V, V, ViewMapper.Difference> difference,
      Predicate<V> mayVanish) {
    return new ViewMapper<>() {
      @Override
      public T empty() {
        return empty.get();
      }

      @Override
      public Optional<V> view(T object) {
        return view.apply(object);
      }

      @Override
      public Difference difference(V before, V now) {
        return difference.apply(before, now);
      }

      @Override
      public boolean mayVanish(V seen) {
        return mayVanish.test(seen);
      }
    };
  }

  static <V> ViewMapper.Difference compareViews(V before, V now) {
    return before.equals(now) ? ViewMapper.Difference.NONE : ViewMapper.Difference.CONTENT;
  }

  /// Ignores heartbeats, so that the cache keeps the existing view instance.
  private static ViewMapper.Difference compareNodes(NodeView before, NodeView now) {
    return before.sameAs(now) ? ViewMapper.Difference.NONE : ViewMapper.Difference.CONTENT;
  }

  private static ViewMapper.Difference compareConfigMaps(ConfigMapView before, ConfigMapView now) {
    ConfigMapView sameVersion = before.toBuilder().resourceVersion(now.resourceVersion()).build();
    return compareVersioned(before, sameVersion, now);
  }

  static <V> ViewMapper.Difference compareVersioned(V before, V sameVersion, V now) {
    if (before.equals(now)) {
      return ViewMapper.Difference.NONE;
    }
    return sameVersion.equals(now) ? ViewMapper.Difference.VERSION : ViewMapper.Difference.CONTENT;
  }
}
