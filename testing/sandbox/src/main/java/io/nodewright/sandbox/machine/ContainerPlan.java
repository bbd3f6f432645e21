package io.nodewright.sandbox.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Everything needed to run one container on a node.
///
/// @param own the container's writable directory, as a path on the node
/// @param ownHere the same directory, as a path on the local machine
/// @param layers the image's layers relative to the store, top layer first
/// @param usr whether the local `/usr` is mounted as the base image
/// @param ownProcesses whether the container has its own PID namespace
/// @param user `uid:gid`, or empty for root
/// @param log the local file that receives the output
public record ContainerPlan(
    String own,
    Path ownHere,
    List<String> layers,
    boolean usr,
    boolean ownProcesses,
    List<PlannedMount> mounts,
    Map<String, String> environment,
    String folder,
    String user,
    List<String> command,
    Path log) {
  public ContainerPlan {
    layers = List.copyOf(layers);
    mounts = List.copyOf(mounts);
    environment = new TreeMap<>(environment);
    command = List.copyOf(command);
  }
}
