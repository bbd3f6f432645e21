package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.snapshot.ConfigMapView;
import io.nodewright.engine.snapshot.MetadataView;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Converts the operator's ConfigMaps to the engine's views.
public final class ConfigMapViews {

  private ConfigMapViews() {}

  /// Reads a package's ConfigMap; empty if the label or annotations that identify it are missing.
  public static Optional<ConfigMapView> ofPackage(ConfigMap stored) {
    ObjectMeta meta = stored.getMetadata();
    Map<String, String> annotations = NullDefaults.map(meta.getAnnotations());
    String nodeWright = NullDefaults.text(NullDefaults.map(meta.getLabels()).get(Keys.NAME));
    String name = NullDefaults.text(annotations.get(Keys.PACKAGE_NAME));
    String version = NullDefaults.text(annotations.get(Keys.PACKAGE_VERSION));
    if (nodeWright.isEmpty() || name.isBlank() || name.contains("|") || version.isBlank()) {
      return Optional.empty();
    }
    return Optional.of(
        new ConfigMapView(
            nodeWright,
            new PackageRef(name, version),
            meta.getName(),
            NullDefaults.text(meta.getUid()),
            NullDefaults.text(meta.getResourceVersion()),
            OwnerReferences.controller(meta).map(OwnerReference::getUid).orElse(""),
            meta.getDeletionTimestamp() != null,
            Keys.CONFIG_GATE_OPEN.equals(annotations.get(Keys.CONFIG_GATE)),
            new TreeMap<>(NullDefaults.map(stored.getData())),
            FirstNodeAnnotation.read(annotations.getOrDefault(Keys.FIRST_NODE, ""))));
  }

  /// Reads a node-metadata ConfigMap; empty if the label or annotation that identifies it is
  /// missing.
  public static Optional<MetadataView> ofNode(ConfigMap stored) {
    ObjectMeta meta = stored.getMetadata();
    String nodeWright =
        NullDefaults.text(NullDefaults.map(meta.getLabels()).get(Keys.NODE_METADATA));
    String node = NullDefaults.text(NullDefaults.map(meta.getAnnotations()).get(Keys.NODE_NAME));
    return nodeWright.isEmpty() || node.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new MetadataView(
                nodeWright,
                node,
                meta.getName(),
                NullDefaults.text(meta.getUid()),
                NullDefaults.text(NullDefaults.map(meta.getAnnotations()).get(Keys.PACKAGES))));
  }
}
