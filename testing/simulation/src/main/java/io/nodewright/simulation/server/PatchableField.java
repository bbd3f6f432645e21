package io.nodewright.simulation.server;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.DeploymentPolicySpec;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.api.v1alpha1.MaintenancePolicyStatus;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.api.v1alpha1.NodeWrightStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/// A field that patches may modify, with its JSON path and accessors. Patching any other field
/// fails the simulation.
///
/// @param at the path segments
/// @param read returns the value, or null if it is absent
/// @param write sets the value on a copy of the object, or clears it when given null
record PatchableField<T>(
    List<String> at, Function<T, @Nullable Object> read, BiConsumer<T, @Nullable JsonNode> write) {

  static final JsonMapper JSON =
      JsonMapper.builder()
          .changeDefaultPropertyInclusion(
              inclusion -> inclusion.withValueInclusion(JsonInclude.Include.NON_NULL))
          .build();

  private static final TypeReference<LinkedHashMap<String, String>> TEXTS =
      new TypeReference<>() {};
  private static final TypeReference<List<String>> LIST = new TypeReference<>() {};
  private static final TypeReference<List<OwnerReference>> OWNERS = new TypeReference<>() {};
  private static final TypeReference<List<Taint>> TAINTS = new TypeReference<>() {};
  private static final TypeReference<List<NodeCondition>> CONDITIONS = new TypeReference<>() {};

  private static final List<PatchableField<Node>> NODE =
      List.of(
          member(
              "spec/unschedulable", each -> spec(each).getUnschedulable(), PatchableField::cordon),
          member("spec/taints", each -> listOrNull(spec(each).getTaints()), PatchableField::taint),
          member(
              "status/conditions",
              each -> status(each).getConditions(),
              PatchableField::setConditions));

  private static final List<PatchableField<Job>> JOB =
      List.of(
          job("suspend", JobSpec::getSuspend, (spec, value) -> spec.setSuspend(flag(value))),
          job(
              "ttlSecondsAfterFinished",
              JobSpec::getTtlSecondsAfterFinished,
              (spec, value) -> spec.setTtlSecondsAfterFinished(number(value))),
          job(
              "backoffLimit",
              JobSpec::getBackoffLimit,
              (spec, value) -> spec.setBackoffLimit(number(value))));

  private static final List<PatchableField<ConfigMap>> CONFIG_MAP =
      List.of(
          member(
              "data",
              ConfigMap::getData,
              (map, value) -> map.setData(value == null ? null : texts(value))));

  private static final List<PatchableField<NodeWright>> NODEWRIGHT =
      List.of(
          member(
              "spec",
              NodeWright::getSpec,
              (each, value) -> each.setSpec(typed(value, NodeWrightSpec.class))),
          member(
              "status",
              NodeWright::getStatus,
              (each, value) -> each.setStatus(typed(value, NodeWrightStatus.class))));

  private static final List<PatchableField<DeploymentPolicy>> POLICY =
      List.of(
          member(
              "spec",
              DeploymentPolicy::getSpec,
              (each, value) -> each.setSpec(typed(value, DeploymentPolicySpec.class))));

  private static final List<PatchableField<MaintenancePolicy>> MAINTENANCE =
      List.of(
          member(
              "status",
              MaintenancePolicy::getStatus,
              (each, value) -> each.setStatus(typed(value, MaintenancePolicyStatus.class))));

  private static final List<PatchableField<Lease>> LEASE =
      List.of(
          member(
              "spec",
              Lease::getSpec,
              (each, value) -> each.setSpec(typed(value, LeaseSpec.class))));

  private static final Map<Kind<?>, List<?>> BY_KIND =
      Map.of(
          Kind.NODE,
          all(NODE),
          Kind.JOB,
          all(JOB),
          Kind.CONFIG_MAP,
          all(CONFIG_MAP),
          Kind.NODEWRIGHT,
          all(NODEWRIGHT),
          Kind.DEPLOYMENT_POLICY,
          all(POLICY),
          Kind.MAINTENANCE_POLICY,
          all(MAINTENANCE),
          Kind.LEASE,
          all(LEASE),
          Kind.POD,
          all(List.<PatchableField<Pod>>of()),
          Kind.CONTROLLER_REVISION,
          all(List.<PatchableField<ControllerRevision>>of()));

  @SuppressWarnings("unchecked") // each list matches its kind
  static <T extends HasMetadata> List<PatchableField<T>> of(Kind<T> kind) {
    List<?> members = BY_KIND.get(kind);
    if (members == null) {
      throw new IllegalStateException("no such kind: " + kind);
    }
    return (List<PatchableField<T>>) members;
  }

  private static <T extends HasMetadata> List<PatchableField<T>> all(List<PatchableField<T>> own) {
    return Stream.concat(PatchableField.<T>metadata().stream(), own.stream()).toList();
  }

  private static <T extends HasMetadata> List<PatchableField<T>> metadata() {
    return List.of(
        meta("uid", ObjectMeta::getUid, (meta, value) -> meta.setUid(text(value))),
        meta(
            "resourceVersion",
            ObjectMeta::getResourceVersion,
            (meta, value) -> meta.setResourceVersion(text(value))),
        meta(
            "annotations",
            meta -> ownOrNull(meta.getAnnotations()),
            (meta, value) -> meta.setAnnotations(texts(value))),
        meta(
            "labels",
            meta -> ownOrNull(meta.getLabels()),
            (meta, value) -> meta.setLabels(texts(value))),
        meta(
            "finalizers",
            ObjectMeta::getFinalizers,
            (meta, value) ->
                meta.setFinalizers(value == null ? List.of() : JSON.convertValue(value, LIST))),
        meta(
            "ownerReferences",
            ObjectMeta::getOwnerReferences,
            (meta, value) ->
                meta.setOwnerReferences(
                    value == null ? List.of() : JSON.convertValue(value, OWNERS))));
  }

  /// An empty map is stored as an absent one.
  private static @Nullable Map<String, String> ownOrNull(@Nullable Map<String, String> map) {
    return NullDefaults.map(map).isEmpty() ? null : map;
  }

  /// An empty list is stored as an absent one.
  private static <V> @Nullable List<V> listOrNull(@Nullable List<V> list) {
    return NullDefaults.list(list).isEmpty() ? null : list;
  }

  private static <T extends HasMetadata> PatchableField<T> meta(
      String name,
      Function<ObjectMeta, @Nullable Object> read,
      BiConsumer<ObjectMeta, @Nullable JsonNode> write) {
    return new PatchableField<>(
        List.of("metadata", name),
        object -> read.apply(object.getMetadata()),
        (object, value) -> write.accept(object.getMetadata(), value));
  }

  private static <T> PatchableField<T> member(
      String path, Function<T, @Nullable Object> read, BiConsumer<T, @Nullable JsonNode> write) {
    return new PatchableField<>(List.of(path.split("/")), read, write);
  }

  private static PatchableField<Job> job(
      String name,
      Function<JobSpec, @Nullable Object> read,
      BiConsumer<JobSpec, @Nullable JsonNode> write) {
    return member(
        "spec/" + name,
        job -> read.apply(job.getSpec()),
        (job, value) -> {
          JobSpec spec = ShallowCopies.copy(job.getSpec());
          write.accept(spec, value);
          job.setSpec(spec);
        });
  }

  private static NodeSpec spec(Node node) {
    return node.getSpec() == null ? new NodeSpec() : node.getSpec();
  }

  private static NodeStatus status(Node node) {
    return node.getStatus() == null ? new NodeStatus() : node.getStatus();
  }

  private static void cordon(Node node, @Nullable JsonNode value) {
    NodeSpec spec = ShallowCopies.copy(spec(node));
    boolean cordoned = value != null && value.asBoolean();
    spec.setUnschedulable(cordoned ? true : null);
    node.setSpec(spec);
  }

  private static void taint(Node node, @Nullable JsonNode value) {
    NodeSpec spec = ShallowCopies.copy(spec(node));
    spec.setTaints(value == null ? List.of() : JSON.convertValue(value, TAINTS));
    node.setSpec(spec);
  }

  private static void setConditions(Node node, @Nullable JsonNode value) {
    NodeStatus status = ShallowCopies.copy(status(node));
    status.setConditions(value == null ? List.of() : JSON.convertValue(value, CONDITIONS));
    node.setStatus(status);
  }

  private static @Nullable String text(@Nullable JsonNode value) {
    return value == null ? null : value.asString();
  }

  private static @Nullable Boolean flag(@Nullable JsonNode value) {
    return value == null ? null : value.asBoolean();
  }

  private static @Nullable Integer number(@Nullable JsonNode value) {
    return value == null ? null : value.asInt();
  }

  private static Map<String, String> texts(@Nullable JsonNode value) {
    if (!(value instanceof ObjectNode object)) {
      return value == null ? new LinkedHashMap<>() : JSON.convertValue(value, TEXTS);
    }
    Map<String, String> texts = new LinkedHashMap<>();
    object.forEachEntry((name, text) -> texts.put(name, text.asString()));
    return texts;
  }

  /// Converts a field's value to JSON. Strings and string maps, which nearly all patches touch,
  /// bypass the mapper for speed.
  static JsonNode tree(Object value) {
    return switch (value) {
      case String text -> StringNode.valueOf(text);
      case Map<?, ?> texts -> {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        texts.forEach((name, text) -> object.put((String) name, (String) text));
        yield object;
      }
      default -> JSON.valueToTree(value);
    };
  }

  private static <V> @Nullable V typed(@Nullable JsonNode value, Class<V> type) {
    return value == null ? null : JSON.treeToValue(value, type);
  }
}
