package io.nodewright.sandbox.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.sandbox.image.ImageStore;
import io.nodewright.sandbox.kubelet.ContainerRuntime;
import io.nodewright.sandbox.kubelet.PodSandboxResult;
import io.nodewright.sandbox.machine.Host;
import io.nodewright.sandbox.machine.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// Runs one node's containers as processes in its Linux namespaces.
public final class NamespaceRuntime implements ContainerRuntime {
  private final Host host;
  private final ImageStore images;
  private final PodReferenceSource cluster;
  private final Path logs;
  private final String address;

  /// @param logs the parent of each pod's log directory
  public NamespaceRuntime(
      Host host, ImageStore images, PodReferenceSource cluster, Path logs, String address) {
    this.host = host;
    this.images = images;
    this.cluster = cluster;
    this.logs = logs;
    this.address = address;
  }

  @Override
  public Reporting reporting(Pod pod) {
    return Reporting.EVERY_CHANGE;
  }

  @Override
  public boolean up() {
    return host.machine().isPresent();
  }

  @Override
  public PodSandboxResult open(Pod pod) {
    Optional<Machine> machine = host.machine();
    if (machine.isEmpty()) {
      return new PodSandboxResult.Waiting("the node is down");
    }
    try {
      return new PodSandboxResult.Opened(
          LocalPod.open(
              new DownwardApiValues(pod, address),
              host.folder(),
              machine.get(),
              images,
              cluster,
              logs));
    } catch (MissingReferenceException e) {
      return new PodSandboxResult.Waiting(String.valueOf(e.getMessage()));
    } catch (KubernetesClientException e) {
      return new PodSandboxResult.Waiting("API request failed: " + e.getMessage());
    } catch (IOException e) {
      return new PodSandboxResult.Waiting("MountVolume.SetUp failed: " + e.getMessage());
    }
  }
}
