package io.nodewright.sandbox;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import tools.jackson.databind.ObjectMapper;

/// A deserializer that skips `managedFields`, which would take half the memory of each cached pod.
final class KubeletSerialization extends KubernetesSerialization {

  @Override
  protected ObjectMapper configureMapper(ObjectMapper mapper) {
    return super.configureMapper(mapper)
        .rebuild()
        .addMixIn(ObjectMeta.class, WithoutManagedFields.class)
        .build();
  }

  @JsonIgnoreProperties("managedFields")
  private interface WithoutManagedFields {}
}
