package io.nodewright.sandbox;

import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import io.nodewright.sandbox.binaries.KubernetesVersion;
import io.nodewright.sandbox.hollow.HollowStep;
import io.nodewright.sandbox.kubelet.BackOff;
import io.nodewright.sandbox.kubelet.ContainerRuntime.Reporting;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Options for starting a sandbox. Begin with [#in] and use the `with` methods.
///
/// @param folder the directory for data and logs
/// @param nodes the number of nodes that run pods as local processes, named node-0, node-1 …
/// @param hollowNodes the number of nodes that simulate their pods, named hollow-0, hollow-1 …
/// @param labels labels added to every node
/// @param backOff the kubelet's back-off for restarts and image pulls
/// @param hollowRule decides the duration and exit code of containers on hollow nodes
/// @param hollowReporting which pod status changes hollow nodes report
/// @param audit whether the API server logs each request to `logs/audit.log`
/// @param workloads whether to run kube-scheduler, so that ordinary workloads are scheduled
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record SandboxOptions(
    Path folder,
    int nodes,
    int hollowNodes,
    Map<String, String> labels,
    BackOff backOff,
    HollowStep.Rule hollowRule,
    Reporting hollowReporting,
    boolean audit,
    boolean workloads,
    KubernetesVersion kubernetes) {
  /// Above this many nodes, heartbeats are sent less often.
  private static final int MANY_NODES = 200;

  /// A cluster-wide limit, so that thousands of nodes do not saturate a small control plane.
  private static final int MAX_HEARTBEATS_PER_SECOND = 10;

  public SandboxOptions {
    if (nodes < 0 || hollowNodes < 0) {
      throw new IllegalArgumentException(
          "node counts must not be negative, got %d nodes and %d hollow nodes"
              .formatted(nodes, hollowNodes));
    }
    labels = new TreeMap<>(labels);
  }

  /// Takes the Kubernetes version from `NODEWRIGHT_KUBERNETES`, or uses the default if it is unset.
  public SandboxOptions(
      Path folder,
      int nodes,
      int hollowNodes,
      Map<String, String> labels,
      BackOff backOff,
      HollowStep.Rule hollowRule,
      Reporting hollowReporting,
      boolean audit,
      boolean workloads) {
    this(
        folder,
        nodes,
        hollowNodes,
        labels,
        backOff,
        hollowRule,
        hollowReporting,
        audit,
        workloads,
        defaultKubernetes());
  }

  /// A control plane without nodes in `folder`.
  public static SandboxOptions in(Path folder) {
    return new SandboxOptions(
        folder,
        0,
        0,
        Map.of(),
        BackOff.REAL,
        HollowStep.succeedAfter(Duration.ofMillis(100)),
        Reporting.PHASES,
        false,
        false);
  }

  /// With `count` nodes that run pods as local processes.
  public SandboxOptions withNodes(int count) {
    return toBuilder().nodes(count).build();
  }

  /// With `count` hollow nodes, which simulate their pods.
  public SandboxOptions withHollowNodes(int count) {
    return toBuilder().hollowNodes(count).build();
  }

  /// With these labels on every node.
  public SandboxOptions withLabels(Map<String, String> all) {
    return toBuilder().labels(all).build();
  }

  /// With the kubelet's back-off multiplied by `scale`; 0.01 turns 10 seconds into 100 ms.
  public SandboxOptions withBackOffScale(double scale) {
    return toBuilder().backOff(new BackOff(scale)).build();
  }

  /// With the given container behavior and pod status reporting on hollow nodes.
  public SandboxOptions withHollow(HollowStep.Rule rule, Reporting reporting) {
    return toBuilder().hollowRule(rule).hollowReporting(reporting).build();
  }

  /// With the API server's audit log enabled.
  public SandboxOptions withAudit() {
    return toBuilder().audit(true).build();
  }

  /// With a scheduler, so that ordinary workloads run.
  public SandboxOptions withWorkloads() {
    return toBuilder().workloads(true).build();
  }

  public SandboxOptions withKubernetes(KubernetesVersion version) {
    return toBuilder().kubernetes(version).build();
  }

  /// Installs the control plane and kubectl if they are missing, and returns their directory.
  public Path provideBinaries() throws IOException {
    List<KubeProgram> programs = new ArrayList<>(KubeProgram.ALL);
    if (workloads) {
      programs.add(KubeProgram.SCHEDULER);
    }
    return KubeBinaries.of(System.getenv()).withKubernetes(kubernetes).provide(programs);
  }

  static KubernetesVersion defaultKubernetes() {
    try {
      return KubeBinaries.of(System.getenv()).kubernetes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// How often each node renews its lease.
  Duration heartbeat() {
    return Duration.ofSeconds(
        many() ? Math.max(20, (nodes + hollowNodes) / MAX_HEARTBEATS_PER_SECOND) : 10);
  }

  /// How long a node may miss heartbeats before it is marked not ready.
  Duration nodeGrace() {
    return many() ? heartbeat().multipliedBy(5).dividedBy(2) : Duration.ofSeconds(20);
  }

  private boolean many() {
    return nodes + hollowNodes > MANY_NODES;
  }

  public SandboxOptionsBuilder toBuilder() {
    return SandboxOptionsBuilder.builder(this);
  }
}
