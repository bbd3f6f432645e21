package io.nodewright.sandbox.pod;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;

/// Does the kubelet's work on Secret volumes, for a pod that runs as a local process.
public final class MountedSecrets implements ResourceEventHandler<Secret> {
  private final Path folder;

  private MountedSecrets(Path folder) {
    this.folder = folder;
  }

  /// Keeps each Secret volume of the pod's first container up to date at its mount path below
  /// `root`, until the client is closed.
  public static void mount(KubernetesClient client, String namespace, PodSpec pod, Path root) {
    for (VolumeMount mount : pod.getContainers().getFirst().getVolumeMounts()) {
      for (Volume volume : pod.getVolumes()) {
        if (volume.getSecret() != null && volume.getName().equals(mount.getName())) {
          client
              .secrets()
              .inNamespace(namespace)
              .withName(volume.getSecret().getSecretName())
              .inform(new MountedSecrets(Path.of(root.toString(), mount.getMountPath())));
        }
      }
    }
  }

  @Override
  public void onAdd(Secret secret) {
    write(secret.getData());
  }

  @Override
  public void onUpdate(Secret before, Secret secret) {
    write(secret.getData());
  }

  @Override
  public void onDelete(Secret secret, boolean finalStateUnknown) {
    try {
      FolderRemoval.of(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void write(Map<String, String> data) {
    try {
      new AtomicVolumeFiles(ApiPodReferenceSource.decoded(data), 0600).write(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
