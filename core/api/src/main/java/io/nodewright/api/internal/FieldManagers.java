package io.nodewright.api.internal;

import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Map;

/// Reads an object's `managedFields`.
public final class FieldManagers {
  /// The operator's field manager name, which the API server derives from its user agent.
  public static final String OPERATOR = "nodewright-operator";

  private FieldManagers() {}

  /// Who has set the Job's `spec.suspend`, for a message. A mutating webhook is no field manager.
  public static String ofSuspension(Job job) {
    return NullDefaults.list(job.getMetadata().getManagedFields()).stream()
        .filter(
            entry ->
                below(entry, "f:spec").containsKey("f:suspend")
                    && !OPERATOR.equals(entry.getManager()))
        .map(entry -> "field manager " + entry.getManager())
        .findFirst()
        .orElse("an admission webhook");
  }

  /// The fields that the entry owns below this path.
  public static Map<?, ?> below(ManagedFieldsEntry entry, String... path) {
    Map<?, ?> fields =
        entry.getFieldsV1() == null ? Map.of() : entry.getFieldsV1().getAdditionalProperties();
    for (String name : path) {
      fields = fields.get(name) instanceof Map<?, ?> child ? child : Map.of();
    }
    return fields;
  }

  /// Whether the entry is for a kubelet's updates of its Node's status. Distributions rename that
  /// manager, so it is recognized by a field.
  public static boolean isKubeletStatus(ManagedFieldsEntry entry) {
    return "status".equals(entry.getSubresource())
        && entry.getFieldsV1() != null
        && entry.getFieldsV1().getAdditionalProperties().get("f:status") instanceof Map<?, ?> status
        && status.containsKey("f:nodeInfo");
  }
}
