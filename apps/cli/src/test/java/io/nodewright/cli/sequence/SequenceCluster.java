package io.nodewright.cli.sequence;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxNode;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestSandboxes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// A sandbox with the chart's operator and webhooks. Sequences share it to save start-up time, but
/// each gets fresh nodes, so they can run concurrently.
public final class SequenceCluster implements AutoCloseable {
  private final Sandbox sandbox;
  private final OperatorProcess operator;
  private final PluginRunner plugin;
  private final AtomicInteger usedNodes = new AtomicInteger();

  /// Starts the cluster in `folder`, with enough nodes to run each of `sequences` once.
  public SequenceCluster(Path folder, List<Sequence> sequences, PluginRunner plugin)
      throws IOException {
    this.plugin = plugin;
    int nodes = sequences.stream().mapToInt(Sequence::nodes).sum();
    sandbox =
        TestSandboxes.startForOperator(
            SandboxOptions.in(folder).withNodes(nodes).withBackOffScale(0.02));
    try {
      TestPackage.addImages(sandbox);
      // Disable Job retries, so that a failing upgrade is reported at once.
      operator =
          ChartRelease.install(sandbox, List.of("controllerManager.manager.env.jobBackoffLimit=0"))
              .startOperator();
    } catch (IOException | RuntimeException e) {
      sandbox.close();
      throw e;
    }
  }

  /// Runs a sequence and returns its log.
  ///
  /// @throws AssertionError if the rollout stalls, or a host differs from the spec while Ready
  public String run(Sequence sequence) {
    int first = usedNodes.getAndAdd(sequence.nodes());
    List<SandboxNode> hosts =
        IntStream.range(first, first + sequence.nodes())
            .mapToObj(index -> sandbox.node("node-" + index))
            .toList();
    for (SandboxNode host : hosts) {
      sandbox
          .client()
          .nodes()
          .withName(host.name())
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"metadata\":{\"labels\":{\"%s\":\"%s\"}}}"
                  .formatted(Manifests.POOL, sequence.name()));
    }
    try (SequenceRun run = new SequenceRun(sandbox, plugin, sequence, hosts)) {
      return run.run();
    }
  }

  @Override
  public void close() {
    operator.kill();
    sandbox.close();
  }
}
