package io.nodewright.operator.connection;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.annotation.JsonDeserialize;

/// JSON deserialization that saves memory and CPU. It skips fields that the operator does not use,
/// and decodes a watch event's object directly, where fabric8 would build a JSON tree first.
final class LeanSerialization extends KubernetesSerialization {

  /// The start of a watch event. The API server writes `kind` and `apiVersion` first, in either
  /// order.
  private static final Pattern EVENT =
      Pattern.compile(
          "\\{\"type\":\"(\\w+)\",\"object\":(?=\\{\"(kind|apiVersion)\":\"([^\"\\\\]+)\",\"(kind|apiVersion)\":\"([^\"\\\\]+)\")");

  @Override
  protected ObjectMapper configureMapper(ObjectMapper mapper) {
    return super.configureMapper(mapper)
        .rebuild()
        .addMixIn(ObjectMeta.class, WithTrimmedManagedFields.class)
        .addMixIn(NodeStatus.class, WithoutImages.class)
        .build();
  }

  @Override
  public <T> T unmarshal(String json, Class<T> type) {
    if (type == WatchEvent.class) {
      WatchEvent event = event(json);
      if (event != null) {
        return type.cast(event);
      }
    }
    return super.unmarshal(json, type);
  }

  /// @return null if the JSON does not start like a watch event, or its kind is not registered
  private @Nullable WatchEvent event(String json) {
    Matcher begins = EVENT.matcher(json);
    int end = json.lastIndexOf('}');
    if (!begins.lookingAt() || end <= begins.end()) {
      return null;
    }
    boolean kindFirst = begins.group(2).equals("kind");
    Class<? extends KubernetesResource> kind =
        getRegisteredKubernetesResource(
            begins.group(kindFirst ? 5 : 3), begins.group(kindFirst ? 3 : 5));
    return kind == null
        ? null
        : new WatchEvent(super.unmarshal(json.substring(begins.end(), end), kind), begins.group(1));
  }

  interface WithTrimmedManagedFields {
    @JsonDeserialize(using = ManagedFieldsDeserializer.class)
    void setManagedFields(List<ManagedFieldsEntry> entries);
  }

  /// Skips `status.images`, which lists up to 50 images on each node.
  @JsonIgnoreProperties("images")
  private interface WithoutImages {}
}
