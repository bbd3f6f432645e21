package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Kind;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The ConfigMaps that one Pod uses. Volumes are read once, at mount time. Environment variables
/// are read whenever a container starts.
final class PodConfigMaps {

  private static final String CONFIG_FILES = "/skyhook-package/configmaps/";

  private final Pod pod;
  private final ApiServer server;
  private final Map<String, Map<String, String>> volumes = new TreeMap<>();
  private SortedMap<String, String> config = Collections.emptySortedMap();

  PodConfigMaps(Pod pod, ApiServer server) {
    this.pod = pod;
    this.server = server;
  }

  /// Mounts the volumes, and returns false if a required ConfigMap is missing.
  boolean setUp() {
    for (Volume volume : NullDefaults.list(pod.getSpec().getVolumes())) {
      if (volume.getConfigMap() == null) {
        continue;
      }
      Optional<ConfigMap> source = server.get(Kind.CONFIG_MAP, volume.getConfigMap().getName());
      if (source.isEmpty() && !NullDefaults.flag(volume.getConfigMap().getOptional(), false)) {
        return false;
      }
      volumes.put(
          volume.getName(), source.map(ConfigMap::getData).map(NullDefaults::map).orElse(Map.of()));
    }
    config = readConfig();
    return true;
  }

  /// The contents of the package's mounted config files, keyed by ConfigMap key.
  SortedMap<String, String> config() {
    return config;
  }

  /// Why the container cannot be created; empty if it can.
  String problem(Container container) {
    for (VolumeMount mount : NullDefaults.list(container.getVolumeMounts())) {
      Map<String, String> files = volumes.get(mount.getName());
      String key = NullDefaults.text(mount.getSubPath());
      if (files != null && !key.isEmpty() && !files.containsKey(key)) {
        return "failed to prepare subPath for volumeMount \"%s\" of container \"%s\""
            .formatted(mount.getName(), container.getName());
      }
    }
    for (EnvVar each : NullDefaults.list(container.getEnv())) {
      String problem = problem(each);
      if (!problem.isEmpty()) {
        return problem;
      }
    }
    return "";
  }

  private String problem(EnvVar variable) {
    if (variable.getValueFrom() == null || variable.getValueFrom().getConfigMapKeyRef() == null) {
      return "";
    }
    var wanted = variable.getValueFrom().getConfigMapKeyRef();
    if (NullDefaults.flag(wanted.getOptional(), false)) {
      return "";
    }
    Optional<ConfigMap> source = server.get(Kind.CONFIG_MAP, wanted.getName());
    if (source.isEmpty()) {
      return "configmap \"%s\" not found".formatted(wanted.getName());
    }
    return NullDefaults.map(source.get().getData()).containsKey(wanted.getKey())
        ? ""
        : "couldn't find key %s in ConfigMap %s".formatted(wanted.getKey(), wanted.getName());
  }

  private SortedMap<String, String> readConfig() {
    SortedMap<String, String> found = new TreeMap<>();
    if (NullDefaults.list(pod.getSpec().getInitContainers()).isEmpty()) {
      return found;
    }
    Container first = pod.getSpec().getInitContainers().getFirst();
    for (VolumeMount mount : NullDefaults.list(first.getVolumeMounts())) {
      Map<String, String> files = volumes.get(mount.getName());
      String key = NullDefaults.text(mount.getSubPath());
      if (files != null && mount.getMountPath().startsWith(CONFIG_FILES)) {
        found.put(key, files.getOrDefault(key, ""));
      }
    }
    return found;
  }
}
