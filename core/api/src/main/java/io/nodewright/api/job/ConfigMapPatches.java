package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.nodewright.api.Keys;
import io.nodewright.api.value.Patches;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.snapshot.ConfigMapView;
import java.util.List;
import java.util.Map;

/// Patches for package ConfigMaps and node-metadata ConfigMaps.
public final class ConfigMapPatches {

  private ConfigMapPatches() {}

  /// A merge patch that sets [Keys#CONFIG_GATE], conditional on the observed resourceVersion.
  public static String openGate(Action.OpenConfigGate action) {
    return annotate(action.seen(), Keys.CONFIG_GATE, Keys.CONFIG_GATE_OPEN);
  }

  /// A merge patch that sets [Keys#FIRST_NODE], conditional on the observed resourceVersion.
  public static String claim(Action.ClaimFirstNode action) {
    return annotate(action.seen(), Keys.FIRST_NODE, FirstNodeAnnotation.write(action.claim()));
  }

  private static String annotate(ConfigMapView seen, String key, String value) {
    return Patches.merge(
        seen.uid(),
        Map.of("resourceVersion", seen.resourceVersion(), "annotations", Map.of(key, value)),
        Map.of());
  }

  /// A JSON Patch that replaces a package's data and removes [Keys#CONFIG_GATE], conditional on the
  /// observed resourceVersion.
  public static String replace(Action.ReplaceConfigMap action) {
    ConfigMapView seen = action.seen();
    return Patches.replacing(
        seen.uid(),
        seen.resourceVersion(),
        Map.of(
            "/data",
            action.spec().configMap(),
            pointer(Keys.FIRST_NODE),
            FirstNodeAnnotation.write(action.firstNode())),
        seen.gateOpen() ? List.of(pointer(Keys.CONFIG_GATE)) : List.of());
  }

  private static String pointer(String annotation) {
    return "/metadata/annotations/" + annotation.replace("/", "~1");
  }

  /// A merge patch that makes `owner` the owner of an orphaned ConfigMap, conditional on its
  /// resourceVersion.
  public static String adopt(ConfigMap found, Owner owner) {
    return Patches.merge(
        found.getMetadata().getUid(),
        Map.of(
            "resourceVersion",
            found.getMetadata().getResourceVersion(),
            "ownerReferences",
            List.of(owner.reference())),
        Map.of());
  }

  /// A merge patch that removes all owner references, conditional on the observed resourceVersion.
  public static String orphan(ConfigMapView seen) {
    return Patches.merge(
        seen.uid(),
        Map.of("resourceVersion", seen.resourceVersion(), "ownerReferences", List.of()),
        Map.of());
  }

  /// A merge patch that overwrites a node-metadata ConfigMap with `wanted`. It does not check the
  /// resourceVersion, because the last writer has the newest view of the node.
  public static String rewrite(String uid, ConfigMap wanted) {
    return Patches.merge(
        uid,
        Map.of(
            "ownerReferences", wanted.getMetadata().getOwnerReferences(),
            "labels", wanted.getMetadata().getLabels(),
            "annotations", wanted.getMetadata().getAnnotations()),
        Map.of("data", wanted.getData()));
  }
}
