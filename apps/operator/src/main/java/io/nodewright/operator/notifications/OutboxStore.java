package io.nodewright.operator.notifications;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Patches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// Stores the [Outbox] in a ConfigMap. Each update is conditional on the resourceVersion from the
/// last read or write.
final class OutboxStore {
  static final String NAME = "nodewright-notifications";
  private static final String KEY = "outbox.json";
  private static final Logger LOG = LoggerFactory.getLogger(OutboxStore.class);
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES).build();

  private final KubeApi api;
  private final Ref<ConfigMap> ref;
  private @Nullable ObjectMeta stored;

  OutboxStore(KubeApi api, String namespace) {
    this.api = api;
    ref = Ref.configMap(namespace, NAME);
  }

  /// Empty if the ConfigMap is missing or unreadable.
  Optional<Outbox> read() {
    Optional<ConfigMap> found = api.get(ref);
    stored = found.map(ConfigMap::getMetadata).orElse(null);
    try {
      return found
          .map(each -> NullDefaults.map(each.getData()).get(KEY))
          .map(text -> JSON.readValue(text, Outbox.class));
    } catch (JacksonException e) {
      LOG.atWarn()
          .addKeyValue("configmap", NAME)
          .addKeyValue("error", e.getOriginalMessage())
          .log("the stored notifications cannot be parsed; replacing them");
      return Optional.empty();
    }
  }

  /// Creates or updates the ConfigMap. After a failure, call [#read] before the next write.
  void write(Outbox outbox) {
    Map<String, String> data = Map.of(KEY, JSON.writeValueAsString(outbox));
    ConfigMap written =
        stored == null
            ? api.create(
                new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace(ref.namespace())
                    .withName(NAME)
                    .endMetadata()
                    .withData(data)
                    .build())
            : api.patch(
                ref,
                PatchType.JSON,
                Patches.replacing(stored.getUid(), stored.getResourceVersion(), "/data", data));
    stored = written.getMetadata();
  }
}
