package io.nodewright.simulation.server;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.NodeWright;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A kind of object that the simulated API server stores. Objects are keyed by name alone,
/// regardless of namespace.
///
/// @param <T> the Java type of its objects, which are never mutated once stored
public final class Kind<T extends HasMetadata> {

  public static final Kind<Node> NODE =
      new Kind<>(
          "Node",
          "nodes",
          Node.class,
          (meta, old) ->
              new Node(old.getApiVersion(), "Node", meta, old.getSpec(), old.getStatus()),
          Node::getSpec,
          Node::getStatus,
          (into, from) -> {
            into.setStatus(from.getStatus());
            return into;
          },
          GenerationTracking.NONE);

  public static final Kind<NodeWright> NODEWRIGHT =
      new Kind<>(
          "NodeWright",
          "nodewrights.nodewright.nvidia.com",
          NodeWright.class,
          (meta, old) -> {
            NodeWright copy = old.copy();
            copy.setMetadata(meta);
            return copy;
          },
          NodeWright::getSpec,
          NodeWright::getStatus,
          (into, from) -> {
            into.setStatus(from.getStatus());
            return into;
          },
          GenerationTracking.OF_SPEC);

  public static final Kind<DeploymentPolicy> DEPLOYMENT_POLICY =
      new Kind<>(
          "DeploymentPolicy",
          "deploymentpolicies.nodewright.nvidia.com",
          DeploymentPolicy.class,
          (meta, old) -> {
            DeploymentPolicy copy = new DeploymentPolicy();
            copy.setMetadata(meta);
            copy.setSpec(old.getSpec());
            return copy;
          },
          DeploymentPolicy::getSpec,
          _ -> null,
          (into, _) -> into,
          GenerationTracking.OF_SPEC);

  public static final Kind<MaintenancePolicy> MAINTENANCE_POLICY =
      new Kind<>(
          "MaintenancePolicy",
          "maintenancepolicies.nodewright.nvidia.com",
          MaintenancePolicy.class,
          (meta, old) -> {
            MaintenancePolicy copy = new MaintenancePolicy();
            copy.setMetadata(meta);
            copy.setSpec(old.getSpec());
            copy.setStatus(old.getStatus());
            return copy;
          },
          MaintenancePolicy::getSpec,
          MaintenancePolicy::getStatus,
          (into, from) -> {
            into.setStatus(from.getStatus());
            return into;
          },
          GenerationTracking.OF_SPEC);

  public static final Kind<Job> JOB =
      new Kind<>(
          "Job",
          "jobs.batch",
          Job.class,
          (meta, old) -> new Job(old.getApiVersion(), "Job", meta, old.getSpec(), old.getStatus()),
          Job::getSpec,
          Job::getStatus,
          (into, from) -> {
            into.setStatus(from.getStatus());
            return into;
          },
          GenerationTracking.OF_SPEC);

  public static final Kind<Pod> POD =
      new Kind<>(
          "Pod",
          "pods",
          Pod.class,
          (meta, old) -> new Pod(old.getApiVersion(), "Pod", meta, old.getSpec(), old.getStatus()),
          Pod::getSpec,
          Pod::getStatus,
          (into, from) -> {
            into.setStatus(from.getStatus());
            return into;
          },
          GenerationTracking.OF_SPEC);

  public static final Kind<ConfigMap> CONFIG_MAP =
      new Kind<>(
          "ConfigMap",
          "configmaps",
          ConfigMap.class,
          (meta, old) ->
              new ConfigMap(
                  old.getApiVersion(),
                  old.getBinaryData(),
                  old.getData(),
                  old.getImmutable(),
                  "ConfigMap",
                  meta),
          ConfigMap::getData,
          _ -> null,
          (into, _) -> into,
          GenerationTracking.NONE);

  public static final Kind<ControllerRevision> CONTROLLER_REVISION =
      new Kind<>(
          "ControllerRevision",
          "controllerrevisions.apps",
          ControllerRevision.class,
          (meta, old) ->
              new ControllerRevision(
                  old.getApiVersion(),
                  old.getData(),
                  "ControllerRevision",
                  meta,
                  old.getRevision()),
          ControllerRevision::getData,
          _ -> null,
          (into, _) -> into,
          GenerationTracking.NONE);

  public static final Kind<Lease> LEASE =
      new Kind<>(
          "Lease",
          "leases.coordination.k8s.io",
          Lease.class,
          (meta, old) -> new Lease(old.getApiVersion(), "Lease", meta, old.getSpec()),
          Lease::getSpec,
          _ -> null,
          (into, _) -> into,
          GenerationTracking.NONE);

  /// Can be watched, but none is stored: `DisruptionBudgetController` keeps its budgets to itself.
  public static final Kind<PodDisruptionBudget> POD_DISRUPTION_BUDGET =
      new Kind<>(
          "PodDisruptionBudget",
          "poddisruptionbudgets.policy",
          PodDisruptionBudget.class,
          (meta, old) -> old.edit().withMetadata(meta).build(),
          PodDisruptionBudget::getSpec,
          _ -> null,
          (into, _) -> into,
          GenerationTracking.NONE);

  public static final List<Kind<?>> ALL =
      List.of(
          NODE,
          NODEWRIGHT,
          DEPLOYMENT_POLICY,
          MAINTENANCE_POLICY,
          JOB,
          POD,
          CONFIG_MAP,
          CONTROLLER_REVISION,
          LEASE,
          POD_DISRUPTION_BUDGET);

  private final String name;
  private final String plural;
  private final Class<T> type;
  private final BiFunction<ObjectMeta, T, T> copy;
  private final Function<T, @Nullable Object> spec;
  private final Function<T, @Nullable Object> status;
  private final BiFunction<T, T, T> takeStatus;
  private final GenerationTracking generations;

  private Kind(
      String name,
      String plural,
      Class<T> type,
      BiFunction<ObjectMeta, T, T> copy,
      Function<T, @Nullable Object> spec,
      Function<T, @Nullable Object> status,
      BiFunction<T, T, T> takeStatus,
      GenerationTracking generations) {
    this.name = name;
    this.plural = plural;
    this.type = type;
    this.copy = copy;
    this.spec = spec;
    this.status = status;
    this.takeStatus = takeStatus;
    this.generations = generations;
  }

  @SuppressWarnings("unchecked") // the loop checks the type
  public static <T extends HasMetadata> Kind<T> of(Class<? extends HasMetadata> type) {
    for (Kind<?> kind : ALL) {
      if (kind.type == type) {
        return (Kind<T>) kind;
      }
    }
    throw new IllegalStateException("the simulated API server does not store " + type.getName());
  }

  public String name() {
    return name;
  }

  /// The resource name in API server messages, such as `jobs.batch`.
  public String plural() {
    return plural;
  }

  public Class<T> type() {
    return type;
  }

  /// A copy whose metadata may be mutated. Do not mutate its other fields, which are shared with
  /// the original.
  public T copy(T object) {
    return copy.apply(Metadata.copy(object.getMetadata()), object);
  }

  boolean countsGenerations() {
    return generations == GenerationTracking.OF_SPEC;
  }

  boolean sameSpec(T one, T other) {
    return Objects.equals(spec.apply(one), spec.apply(other));
  }

  boolean sameStatus(T one, T other) {
    return Objects.equals(status.apply(one), status.apply(other));
  }

  /// Sets the status of `into` to that of `from`, and returns `into`.
  T withStatusOf(T into, T from) {
    return takeStatus.apply(into, from);
  }

  @Override
  public String toString() {
    return name;
  }

  private enum GenerationTracking {
    NONE,
    OF_SPEC
  }
}
