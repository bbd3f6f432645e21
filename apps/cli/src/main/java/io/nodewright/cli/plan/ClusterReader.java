package io.nodewright.cli.plan;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeList;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.nodewright.api.Keys;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.Lister;
import io.nodewright.cli.cluster.OperatorDeployment;
import io.nodewright.cli.cluster.OperatorDiscovery;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.explain.Explanation;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Reads the cluster into a [ClusterModel], with the same code as `explain`. Nodes and NodeWrights
/// must be readable; any other resource that RBAC forbids is treated as empty, with a warning.
final class ClusterReader implements Lister {
  private final ApiClient api;
  private final StoredResources stored;
  private final PlanWarnings notices;
  private final NodeModel nodes = new NodeModel();

  ClusterReader(ApiClient api, StoredResources stored, PlanWarnings notices) {
    this.api = api;
    this.stored = stored;
    this.notices = notices;
  }

  ClusterModel read(OperatorDiscovery operators, PodReader pods) {
    FleetSnapshot seen =
        Explanation.read(this, operators.namespace(), operator(operators)).snapshot();

    ClusterModel cluster =
        new ClusterModel(
            seen.settings(), nodes, new PodModel(pods::on, pods::denial, pods::exhaustedBudgets));
    seen.policies().forEach(cluster.policies()::put);
    seen.maintenancePolicies().values().forEach(cluster.maintenance()::apply);
    seen.jobs().values().forEach(jobs -> jobs.forEach(cluster.jobs()::put));
    for (NodeWrightView view : seen.nodeWrights().values()) {
      cluster.nodeWrights().add(view);
      // Derive ConfigMaps from the stored spec. The real ones, if readable, replace them below.
      view.spec().packages().values().forEach(spec -> cluster.createConfigMap(view, spec));
    }
    seen.configMaps().forEach(cluster.configMaps()::put);
    return cluster;
  }

  @Override
  public <T, V> List<V> list(String path, Class<T> kind, Function<T, Optional<V>> view) {
    if (kind == Node.class) {
      api.items(path, NodeList.class, nodes::add);
      return List.of();
    }
    if (path.startsWith("/api/v1/pods") || path.endsWith(ApiClient.encoded(Keys.NODE_METADATA))) {
      return List.of(); // workload pods are read on demand, and node metadata affects no rollout
    }
    if (kind == ControllerRevision.class) {
      return List.of(); // whether the revisions are needed depends on the input
    }
    for (PlanInputKind each : PlanInputKind.values()) {
      if (each.path().equals(path)) {
        return stored.all(each).stream()
            .flatMap(json -> view.apply(JsonMapper.shared().treeToValue(json, kind)).stream())
            .toList();
      }
    }
    List<V> views = new ArrayList<>();
    notices.tryRead(
        "The operator's " + kind.getSimpleName() + "s",
        () -> views.addAll(api.list(path, kind, view)));
    return views;
  }

  private @Nullable OperatorDeployment operator(OperatorDiscovery operators) {
    try {
      return operators.required();
    } catch (Failure e) {
      notices.skip("The operator's settings (defaults assumed)", e.line());
      return null;
    }
  }
}
