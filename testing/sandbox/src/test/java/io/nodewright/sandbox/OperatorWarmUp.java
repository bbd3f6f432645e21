package io.nodewright.sandbox;

import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.SourceCheckout;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/// Creates the operator's AOT cache. The training run is a rollout with a reboot, with the chart's
/// webhooks and metrics enabled.
final class OperatorWarmUp {

  private static final String NODEWRIGHT =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: warm-up}
      spec:
        packages:
          kernel: {version: 1.0.0, image: example/kernel, interrupt: {type: reboot}, configMap: {a: b}}
      """;

  private OperatorWarmUp() {}

  /// Holds a file lock, so that one test JVM creates the cache and the others reuse it.
  static void createAotCache() throws IOException {
    Path lock =
        Files.createDirectories(SourceCheckout.root().resolve("target"))
            .resolve("operator-aot.lock");
    try (FileChannel channel =
            FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock _ = channel.lock()) {
      OperatorProgram.createAotCache(OperatorWarmUp::train);
    }
  }

  private static void train(String argument) throws IOException {
    try (TestFolder folder = new TestFolder();
        Sandbox sandbox = TestSandboxes.start(SandboxOptions.in(folder.path()).withHollowNodes(1));
        OperatorProcess operator =
            ChartRelease.install(sandbox, List.of())
                .startOperatorWith(OperatorProgram.trainingCommand(argument))) {
      sandbox.apply(NODEWRIGHT);
      Await.until(
          "the training rollout is complete",
          Duration.ofMinutes(3),
          () ->
              NodeWrightViews.of(
                          sandbox
                              .client()
                              .resources(NodeWright.class)
                              .withName("warm-up")
                              .require())
                      .status()
                      .status()
                  == Status.COMPLETE);
      operator.terminate();
      operator.awaitEnd();
    }
  }
}
