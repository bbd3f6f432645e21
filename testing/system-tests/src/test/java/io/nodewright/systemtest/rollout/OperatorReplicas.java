package io.nodewright.systemtest.rollout;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// A sandbox with hollow nodes and two operator replicas.
final class OperatorReplicas implements AutoCloseable {

  private static final String LEASE = "3c22c1ae.nvidia.com";
  private static final Duration TIMEOUT = Duration.ofMinutes(6);

  private final TestFolder folder = new TestFolder();
  private final Sandbox sandbox;
  private final Map<String, OperatorProcess> byName = new TreeMap<>();

  /// @param nodes the number of hollow nodes
  OperatorReplicas(int nodes, StepCounts counts) throws IOException {
    SandboxOptions options = SandboxOptions.in(folder.path()).withHollowNodes(nodes);
    sandbox = TestSandboxes.startForOperator(options.withHollow(counts, options.hollowReporting()));
    for (String name : new String[] {"a", "b"}) {
      OperatorProcess operator =
          OperatorProcess.replica(sandbox, name, RolloutCluster.AGENT, Map.of());
      byName.put(name, operator);
    }
    until("both are ready", () -> byName.values().stream().allMatch(OperatorProcess::ready));
    until("one leads", () -> !holder().isEmpty());
  }

  Sandbox sandbox() {
    return sandbox;
  }

  Map<String, OperatorProcess> all() {
    return byName;
  }

  /// Waits for a leader, and returns it.
  OperatorProcess leader() {
    until("one leads", () -> byName.containsKey(name(holder())));
    String name = name(holder());
    return Objects.requireNonNull(byName.get(name), name);
  }

  /// Waits until the lease has a new holder.
  ///
  /// @param before the identity of the previous holder
  /// @param since when the previous holder was stopped
  /// @return how long there was no leader
  Duration awaitNext(String before, Instant since) {
    until("another one leads", () -> !holder().isEmpty() && !holder().equals(before));
    return Duration.between(since, Instant.now());
  }

  /// The identity of the lease holder; empty if there is none or the API server is unavailable.
  String holder() {
    try {
      Lease lease =
          sandbox.client().leases().inNamespace(OperatorProcess.NAMESPACE).withName(LEASE).get();
      String holder = lease == null ? null : lease.getSpec().getHolderIdentity();
      return holder == null ? "" : holder;
    } catch (KubernetesClientException e) {
      return "";
    }
  }

  PublishedStatus status(String nodeWright) {
    NodeWright stored = sandbox.client().resources(NodeWright.class).withName(nodeWright).get();
    return stored == null ? PublishedStatus.NONE : NodeWrightViews.of(stored).status();
  }

  void until(String what, BooleanSupplier holds) {
    try {
      Await.until(what, TIMEOUT, () -> answered(holds));
    } catch (IllegalStateException e) {
      throw new AssertionError(e.getMessage() + "\n" + logs(), e);
    }
  }

  String logs() {
    StringBuilder text = new StringBuilder();
    byName.forEach((name, each) -> text.append(name).append(":\n").append(log(each)).append('\n'));
    return text.toString();
  }

  static String log(OperatorProcess operator) {
    try {
      return Files.readString(operator.log());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String name(String holder) {
    return holder.isEmpty() ? "" : holder.substring(0, holder.indexOf('_'));
  }

  private static boolean answered(BooleanSupplier holds) {
    try {
      return holds.getAsBoolean();
    } catch (KubernetesClientException e) {
      return false; // the API server is unavailable; poll again
    }
  }

  @Override
  public void close() {
    byName.values().forEach(OperatorProcess::close);
    sandbox.close();
    folder.close();
  }
}
