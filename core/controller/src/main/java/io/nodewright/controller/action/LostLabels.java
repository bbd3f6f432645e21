package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.job.Owner;
import io.nodewright.api.value.Patches;
import io.nodewright.controller.cache.TrimmedCache;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Reads the object that made a create fail, and restores its labels if it is ours. Without them no
/// watch shows it, so every reconcile would try to create it again.
record LostLabels(KubeApi api, Owner owner) {

  /// The existing object; empty if it is gone by now.
  ///
  /// @param wanted the object that could not be created
  /// @param annotations the keys of those annotations that also identify it
  <T extends HasMetadata> Optional<T> readAndRestore(
      TrimmedCache<T, ?> cache, Ref<T> ref, T wanted, String... annotations) {
    return cache
        .read(api, ref)
        .map(
            found ->
                owner.claimOn(found) == Owner.Claim.OURS
                    ? patch(found.getMetadata(), wanted.getMetadata(), annotations)
                        .map(body -> cache.write(() -> api.patch(ref, PatchType.JSON_MERGE, body)))
                        .orElse(found)
                    : found);
  }

  private Optional<String> patch(ObjectMeta found, ObjectMeta wanted, String... annotationKeys) {
    Map<String, String> annotations = new TreeMap<>();
    for (String key : annotationKeys) {
      String value = wanted.getAnnotations().get(key);
      if (value != null && !value.equals(NullDefaults.map(found.getAnnotations()).get(key))) {
        annotations.put(key, value);
      }
    }
    if (annotations.isEmpty()
        && owner.name().equals(NullDefaults.map(found.getLabels()).get(Keys.NAME))) {
      return Optional.empty();
    }
    Map<String, String> labels = new TreeMap<>(wanted.getLabels());
    labels.keySet().removeAll(NullDefaults.map(found.getLabels()).keySet());
    labels.put(Keys.NAME, owner.name());
    return Optional.of(
        Patches.merge(
            found.getUid(),
            new TreeMap<>(Map.of("labels", labels, "annotations", annotations)),
            Map.of()));
  }
}
