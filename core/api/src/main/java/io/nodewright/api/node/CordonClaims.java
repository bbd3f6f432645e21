package io.nodewright.api.node;

import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.FieldManagers;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.drain.CordonFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Uses a node's `managedFields` to find out who besides the operator has cordoned it.
public final class CordonClaims {
  /// A field manager that owns one of these annotations cordoned the node for a NodeWright. That
  /// manager is either this operator or a predecessor, such as the Skyhook operator.
  private static final List<String> OWNER_RECORDS =
      List.of(
          "f:" + Keys.cordon(""),
          "f:" + Keys.LEGACY_PREFIX + "cordon_",
          "f:" + Keys.RUNTIME_REQUIRED_CORDON);

  private CordonClaims() {}

  /// The field managers of `spec.unschedulable` that did not cordon for a NodeWright, sorted.
  static List<String> of(ObjectMeta meta) {
    return NullDefaults.list(meta.getManagedFields()).stream()
        .filter(entry -> cordons(entry) && !ours(entry))
        .map(entry -> NullDefaults.text(entry.getManager()))
        .distinct()
        .sorted()
        .toList();
  }

  /// Whether the action ends a NodeWright's cordon but leaves the node unschedulable.
  public static boolean handsOver(Action.PatchNode action) {
    return action.edits().contains(new NodeEdit.ReleaseCordon(false));
  }

  /// If `patch` ends a NodeWright's cordon but leaves the node unschedulable, extends the patch to
  /// give up our ownership of `spec.unschedulable`. Otherwise the node would stay cordoned after
  /// the other field manager uncordons it. If this operator still needs the cordon for another
  /// reason, only a predecessor's ownership is dropped: see [#beforeRemoving].
  ///
  /// @param node the version of the node that `patch` is conditional on
  public static JsonPatch handOver(JsonPatch patch, Action.PatchNode action, Node node) {
    CordonFacts cordon = action.seen().cordon(action.nodeWright());
    if (!handsOver(action)) {
      return patch;
    }
    List<PatchOperation> operations = new ArrayList<>(patch.operations());
    operations.addAll(
        cordon.others().isEmpty() && !cordon.persistent()
            ? disown(node, CordonClaims::ours)
            : disownEarlierOperator(node, Keys.cordon(action.nodeWright())));
    return new JsonPatch(operations);
  }

  /// A patch that drops a predecessor operator's ownership of `spec.unschedulable`. Send it before
  /// removing that operator's cordon annotation, or the cordon would look like a third party's and
  /// never be lifted.
  public static Optional<JsonPatch> beforeRemoving(String annotation, Node node) {
    List<PatchOperation> operations = new ArrayList<>(disownEarlierOperator(node, annotation));
    if (operations.isEmpty()) {
      return Optional.empty();
    }
    operations.addFirst(
        new PatchOperation.Test(
            "/metadata/resourceVersion", node.getMetadata().getResourceVersion()));
    return Optional.of(new JsonPatch(operations));
  }

  /// The removals from `managedFields` that [#beforeRemoving] sends.
  public static List<PatchOperation.Remove> disownEarlierOperator(Node node, String annotation) {
    return disown(
        node,
        entry ->
            !FieldManagers.OPERATOR.equals(entry.getManager())
                && annotations(entry).containsKey("f:" + annotation));
  }

  private static List<PatchOperation.Remove> disown(
      Node node, Predicate<ManagedFieldsEntry> manager) {
    List<PatchOperation.Remove> operations = new ArrayList<>();
    List<ManagedFieldsEntry> entries = NullDefaults.list(node.getMetadata().getManagedFields());
    for (int i = 0; i < entries.size(); i++) {
      if (cordons(entries.get(i)) && manager.test(entries.get(i))) {
        operations.add(
            new PatchOperation.Remove(
                "/metadata/managedFields/" + i + "/fieldsV1/f:spec/f:unschedulable"));
      }
    }
    return operations;
  }

  private static boolean cordons(ManagedFieldsEntry entry) {
    return FieldManagers.below(entry, "f:spec").containsKey("f:unschedulable");
  }

  private static boolean ours(ManagedFieldsEntry entry) {
    return FieldManagers.OPERATOR.equals(entry.getManager())
        || annotations(entry).keySet().stream()
            .anyMatch(key -> OWNER_RECORDS.stream().anyMatch(String.valueOf(key)::startsWith));
  }

  private static Map<?, ?> annotations(ManagedFieldsEntry entry) {
    return FieldManagers.below(entry, "f:metadata", "f:annotations");
  }
}
