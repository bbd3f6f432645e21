package io.nodewright.api.legacy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.nodewright.api.Keys;
import io.nodewright.api.Names;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.job.Owner;
import io.nodewright.api.value.Patches;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Merge patches that hand a Skyhook operator's ConfigMaps over to a NodeWright. Each is empty when
/// there is nothing to change.
public final class LegacyConfigMaps {

  private static final List<String> LABELS = List.of(Keys.NAME, Keys.NODE_METADATA);
  private static final List<String> ANNOTATIONS =
      List.of(Keys.NAME, Keys.PACKAGE_NAME, Keys.PACKAGE_VERSION, Keys.NODE_NAME);

  private LegacyConfigMaps() {}

  /// Copies the legacy labels and annotations to their current keys. Also makes the NodeWright the
  /// owner, so that deleting the Skyhook does not garbage-collect the ConfigMap.
  public static Optional<String> adopt(ConfigMap configMap, NodeWrightView nodeWright) {
    ObjectMeta meta = configMap.getMetadata();
    List<OwnerReference> owners = new ArrayList<>(NullDefaults.list(meta.getOwnerReferences()));
    owners.removeIf(each -> LegacyKind.API_VERSION.equals(each.getApiVersion()));
    if (owners.stream().noneMatch(each -> NullDefaults.flag(each.getController(), false))) {
      owners.add(new Owner(nodeWright.name(), nodeWright.uid()).reference());
    }
    Map<String, String> labels = LegacyKeys.copies(meta.getLabels(), LABELS);
    Map<String, String> annotations = LegacyKeys.copies(meta.getAnnotations(), ANNOTATIONS);
    for (PackageSpec spec : nodeWright.spec().packages().values()) {
      // Without these two annotations the operator would not recognize a package's ConfigMap.
      if (Names.packageConfigMap(nodeWright.name(), spec.ref()).equals(meta.getName())) {
        annotations.put(Keys.PACKAGE_NAME, spec.name());
        annotations.put(Keys.PACKAGE_VERSION, spec.ref().version());
      }
    }
    annotations.keySet().removeAll(NullDefaults.map(meta.getAnnotations()).keySet());
    if (labels.isEmpty() && annotations.isEmpty() && owners.equals(meta.getOwnerReferences())) {
      return Optional.empty();
    }
    return Optional.of(
        Patches.merge(
            meta.getUid(),
            Map.of(
                "resourceVersion",
                meta.getResourceVersion(),
                "labels",
                labels,
                "annotations",
                annotations,
                "ownerReferences",
                owners),
            Map.of()));
  }

  public static Optional<String> prune(ConfigMap configMap) {
    ObjectMeta meta = configMap.getMetadata();
    Map<String, ?> labels = LegacyKeys.removals(meta.getLabels(), LABELS);
    return labels.isEmpty()
        ? Optional.empty()
        : Optional.of(Patches.merge(meta.getUid(), Map.of("labels", labels), Map.of()));
  }
}
