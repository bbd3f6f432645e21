package io.nodewright.api.legacy;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Patches;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Strategic merge patches that copy a Skyhook operator's state on a node to the current keys, and
/// later remove the originals. Each is empty when there is nothing to change. Keys that users added
/// under the legacy prefix are left alone.
///
/// @param name the name of the Skyhook and of its NodeWright
public record LegacyNodeState(String name) {

  /// Whether the node has this Skyhook's package state.
  public boolean isOn(ObjectMeta node) {
    return NullDefaults.map(node.getAnnotations()).containsKey(LegacyKeys.of(Keys.nodeState(name)));
  }

  /// Copies the conditions. Call it before [#copyMetadata]: once that patch is applied, the node
  /// counts as migrated and this method returns empty.
  public Optional<String> copyConditions(Node node) {
    if (adopted(node)) {
      return Optional.empty();
    }
    return conditionsPatch(
        node,
        LegacyKeys.copies(conditions(node), conditionTypes()).entrySet().stream()
            .map(each -> each.getValue().toBuilder().withType(each.getKey()).build())
            .toList());
  }

  /// Copies labels and annotations, without overwriting any.
  public Optional<String> copyMetadata(Node node) {
    if (adopted(node)) {
      return Optional.empty();
    }
    ObjectMeta meta = node.getMetadata();
    List<String> annotations = new ArrayList<>(annotations());
    NullDefaults.map(meta.getAnnotations()).keySet().stream()
        .filter(key -> key.startsWith(LegacyKeys.of(Keys.autoTaint(""))))
        .forEach(key -> annotations.add(LegacyKeys.current(key)));
    return metadataPatch(
        meta,
        LegacyKeys.copies(meta.getLabels(), List.of(Keys.status(name))),
        LegacyKeys.copies(meta.getAnnotations(), annotations));
  }

  public Optional<String> pruneConditions(Node node) {
    return conditionsPatch(
        node,
        conditionTypes().stream()
            .map(LegacyKeys::of)
            .filter(conditions(node)::containsKey)
            .map(type -> Map.of("$patch", "delete", "type", type))
            .toList());
  }

  /// Removes this Skyhook's legacy labels and annotations. Those shared by all Skyhooks stay.
  public Optional<String> pruneMetadata(Node node) {
    ObjectMeta meta = node.getMetadata();
    return metadataPatch(
        meta,
        LegacyKeys.removals(meta.getLabels(), List.of(Keys.status(name))),
        LegacyKeys.removals(meta.getAnnotations(), annotations()));
  }

  private boolean adopted(Node node) {
    return NullDefaults.map(node.getMetadata().getAnnotations()).containsKey(Keys.version(name));
  }

  private List<String> annotations() {
    return List.of(
        Keys.nodeState(name),
        Keys.status(name),
        Keys.version(name),
        Keys.cordon(name),
        Keys.drainStart(name));
  }

  private List<String> conditionTypes() {
    return List.of(Keys.notReady(name), Keys.erroring(name));
  }

  private static Map<String, NodeCondition> conditions(Node node) {
    Map<String, NodeCondition> byType = new TreeMap<>();
    if (node.getStatus() != null) {
      NullDefaults.list(node.getStatus().getConditions())
          .forEach(each -> byType.put(each.getType(), each));
    }
    return byType;
  }

  private static Optional<String> conditionsPatch(Node node, List<?> conditions) {
    return conditions.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Patches.merge(
                node.getMetadata().getUid(),
                Map.of(),
                Map.of("status", Map.of("conditions", conditions))));
  }

  private static Optional<String> metadataPatch(
      ObjectMeta meta, Map<String, ?> labels, Map<String, ?> annotations) {
    return labels.isEmpty() && annotations.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Patches.merge(
                meta.getUid(),
                Map.of(
                    "resourceVersion",
                    meta.getResourceVersion(),
                    "labels",
                    labels,
                    "annotations",
                    annotations),
                Map.of()));
  }
}
