package io.nodewright.cli.explain;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.job.AttemptViews;
import io.nodewright.api.job.ConfigMapViews;
import io.nodewright.api.job.JobViews;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.pod.PodViews;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.resource.PolicyViews;
import io.nodewright.api.seen.JobsByNode;
import io.nodewright.api.seen.ViewChange;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.Lister;
import io.nodewright.cli.cluster.RevisionClient;
import io.nodewright.engine.drain.DrainBlocker;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.drain.Refused;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.MetadataView;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PodsSeen;
import io.nodewright.engine.snapshot.PolicyView;
import io.nodewright.engine.status.HeldNodes;
import io.nodewright.engine.status.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Builds the same cluster snapshot that the operator decides on.
final class SnapshotReader {

  /// When watching pods on more nodes than this, use one cluster-wide watch, not one per node.
  private static final int MAX_POD_WATCHES = 200;

  private static final int CONCURRENT_LISTS = 8;

  private final Lister api;
  private final String namespace;
  private final Function<String, EngineSettings> settings;

  /// @param settings given a fallback agent image, returns the engine's settings
  SnapshotReader(Lister api, String namespace, Function<String, EngineSettings> settings) {
    this.api = api;
    this.namespace = namespace;
    this.settings = settings;
  }

  /// Reads everything except the pods of draining nodes; see [#withPods].
  FleetSnapshot read() {
    SortedMap<String, NodeWrightView> nodeWrights = nodeWrights();
    SortedMap<String, List<JobFacts>> jobs = jobs();
    return new FleetSnapshot(
        settings.apply(latestAgentImage(jobs, nodeWrights)),
        nodes(),
        nodeWrights,
        policies(),
        jobs,
        configMaps(),
        metadata(),
        Map.of(),
        new TreeMap<>(),
        new PodsSeen(new TreeMap<>(), guarded(nodeWrights), new TreeMap<>()),
        new TreeMap<>(),
        maintenancePolicies(nodeWrights.values()),
        new RevisionClient(api, namespace).forSnapshot(nodeWrights.values()));
  }

  /// The agent image of the newest Job, as a guess when the operator's setting is unknown. A wrong
  /// image would make the engine report every failed Job as outdated and about to be retried.
  private static String latestAgentImage(
      Map<String, List<JobFacts>> jobs, Map<String, NodeWrightView> nodeWrights) {
    List<String> overrides =
        nodeWrights.values().stream()
            .flatMap(each -> each.spec().packages().values().stream())
            .map(PackageSpec::agentImageOverride)
            .toList();
    return jobs.values().stream()
        .flatMap(List::stream)
        .filter(job -> !overrides.contains(job.template().agentImage()))
        .max(Comparator.comparing(JobFacts::created))
        .map(job -> job.template().agentImage())
        .orElse("");
  }

  /// Adds the pods of these nodes to the snapshot. The operator keeps denied evictions only in
  /// memory, so they are rebuilt here from the drain blockers recorded on each node.
  FleetSnapshot withPods(FleetSnapshot seen, SortedSet<String> wanted, Instant now) {
    SortedMap<String, List<PodView>> onNodes = podsOn(wanted);
    SortedMap<String, List<Refused>> refused = new TreeMap<>();
    for (String node : wanted) {
      NodeView view = seen.nodes().get(node);
      if (view != null) {
        refused.put(node, refused(view, onNodes.getOrDefault(node, List.of()), now));
      }
    }
    return seen.toBuilder().pods(new PodsSeen(onNodes, seen.pods().guarded(), refused)).build();
  }

  private static List<Refused> refused(NodeView node, List<PodView> pods, Instant now) {
    List<Refused> refused = new ArrayList<>();
    node.records()
        .forEach(
            (nodeWright, record) -> {
              for (DrainBlocker blocker : record.drainBlocked()) {
                for (PodView pod : pods) {
                  if (blocker.reason().fromEviction()
                      && pod.ref().namespace().equals(blocker.namespace())
                      && pod.ref().name().equals(blocker.name())) {
                    refused.add(
                        new Refused(
                            pod.ref(), nodeWright, blocker.detail(), now, blocker.reason(), 1));
                  }
                }
              }
            });
    return refused;
  }

  private SortedMap<String, List<PodView>> podsOn(SortedSet<String> nodes) {
    Stream<String> paths =
        api.watches() && nodes.size() > MAX_POD_WATCHES
            ? Stream.of("/api/v1/pods")
            : nodes.stream()
                .map(
                    node ->
                        "/api/v1/pods?fieldSelector=" + ApiClient.encoded("spec.nodeName=" + node));
    SortedMap<String, List<PodView>> byNode =
        paths
            .gather(Gatherers.mapConcurrent(CONCURRENT_LISTS, this::pods))
            .flatMap(List::stream)
            .filter(pod -> nodes.contains(pod.node()))
            .collect(Collectors.groupingBy(PodView::node, TreeMap::new, Collectors.toList()));
    nodes.forEach(node -> byNode.putIfAbsent(node, List.of()));
    return byNode;
  }

  private SortedMap<String, NodeWrightView> nodeWrights() {
    return byName(
        api.list(
            "/apis/" + Keys.GROUP_VERSION + "/nodewrights",
            NodeWright.class,
            each -> Optional.of(NodeWrightViews.of(each))),
        NodeWrightView::name);
  }

  private SortedMap<String, NodeView> nodes() {
    NodeViews views = new NodeViews();
    return byName(
        api.list("/api/v1/nodes", Node.class, node -> Optional.of(views.of(node))), NodeView::name);
  }

  private SortedMap<String, PolicyView> policies() {
    return byName(
        api.list(
            "/apis/" + Keys.GROUP_VERSION + "/deploymentpolicies",
            DeploymentPolicy.class,
            each -> Optional.of(PolicyViews.of(each))),
        PolicyView::name);
  }

  private SortedMap<String, List<JobFacts>> jobs() {
    JobsByNode joined = new JobsByNode();
    api.list(
            ours("/apis/batch/v1/namespaces/" + namespace + "/jobs", Keys.NAME),
            Job.class,
            JobViews::of)
        .forEach(view -> joined.jobChanged(new ViewChange.Appeared<>(view)));
    api.list(
            ours("/api/v1/namespaces/" + namespace + "/pods", Keys.NAME),
            Pod.class,
            AttemptViews::of)
        .forEach(view -> joined.attemptChanged(new ViewChange.Appeared<>(view)));
    return joined.current();
  }

  private SortedMap<String, ConfigMapView> configMaps() {
    return byName(configMaps(Keys.NAME, ConfigMapViews::ofPackage), ConfigMapView::name);
  }

  private SortedMap<String, MetadataView> metadata() {
    return byName(configMaps(Keys.NODE_METADATA, ConfigMapViews::ofNode), MetadataView::name);
  }

  private <V> List<V> configMaps(String label, Function<ConfigMap, Optional<V>> view) {
    return api.list(
        ours("/api/v1/namespaces/" + namespace + "/configmaps", label), ConfigMap.class, view);
  }

  private static <V> SortedMap<String, V> byName(List<V> views, Function<V, String> name) {
    SortedMap<String, V> byName = new TreeMap<>();
    views.forEach(view -> byName.put(name.apply(view), view));
    return byName;
  }

  private SortedMap<String, PodsSeen.Guarded> guarded(
      SortedMap<String, NodeWrightView> nodeWrights) {
    SortedMap<String, PodsSeen.Guarded> guarded = new TreeMap<>();
    nodeWrights.forEach(
        (name, view) -> {
          LabelSelector selector = view.spec().protectedPods();
          if (!selector.empty()) {
            SortedMap<String, List<PodView>> byNode = new TreeMap<>();
            pods("/api/v1/pods?labelSelector=" + ApiClient.encoded(SelectorText.of(selector)))
                .forEach(
                    pod -> byNode.computeIfAbsent(pod.node(), _ -> new ArrayList<>()).add(pod));
            guarded.put(name, new PodsSeen.Guarded(selector, byNode));
          }
        });
    return guarded;
  }

  private List<PodView> pods(String path) {
    return api.list(path, Pod.class, new PodViews(namespace)::of);
  }

  private static String ours(String path, String label) {
    return path + "?labelSelector=" + ApiClient.encoded(label);
  }

  /// Lists the MaintenancePolicies. Older installations lack the CRD or the RBAC permission, and
  /// get an empty result. A missing permission is an error only while a node waits on a policy,
  /// because that wait cannot be explained without the policy.
  private SortedMap<String, MaintenancePolicyView> maintenancePolicies(
      Collection<NodeWrightView> nodeWrights) {
    String path = "/apis/" + Keys.GROUP_VERSION + "/maintenancepolicies";
    Function<MaintenancePolicy, Optional<MaintenancePolicyView>> view =
        each -> Optional.of(MaintenancePolicies.view(each));
    boolean held =
        nodeWrights.stream()
            .flatMap(each -> HeldNodes.of(each.status()).waits().stream())
            .anyMatch(wait -> wait.reason().category() == Verdict.Category.MAINTENANCE);
    try {
      return byName(
          held
              ? api.list(path, MaintenancePolicy.class, view)
              : api.listIfAllowed(path, MaintenancePolicy.class, view),
          MaintenancePolicyView::name);
    } catch (ApiFailure e) {
      if (!e.notFound()) {
        throw e;
      }
      return new TreeMap<>();
    }
  }
}
