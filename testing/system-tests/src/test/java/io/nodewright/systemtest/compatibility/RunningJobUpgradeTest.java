package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("sandbox")
@Tag("slow")
class RunningJobUpgradeTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String MANIFEST =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: running}
      spec:
        packages:
          script:
            image: nodewright.internal/script
            version: 1.0.0
            env: [{name: A, value: b}]
            configMap: {config.sh: "echo started >>/etc/log; until [ -e /etc/go ]; do sleep 1; done"}
      """;

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void aStageOfTheLastReleaseFinishesUnderANewOperatorAndAgent() throws IOException {
    ReleaseBuild previous = ReleaseBuild.provide(Release.THIRD);
    try (TestFolder folder = new TestFolder();
        Sandbox sandbox = Sandbox.start(SandboxOptions.in(folder.path()).withNodes(1))) {
      Path log = sandbox.node("node-0").file("/etc/log");
      ChartRelease installed =
          ChartRelease.install(
              sandbox,
              previous.root().resolve("chart"),
              List.of(
                  "controllerManager.manager.agent.repository=nodewright.local/previous-agent"));
      previous.addAgent(sandbox, installed.agentImage());
      try (OperatorProcess _ = installed.startOperator(previous.classPath("operator"))) {
        sandbox.apply(MANIFEST);
        Await.until("the stage runs", TIMEOUT, () -> Files.exists(log));
      }

      try (OperatorProcess _ = ChartRelease.install(sandbox, List.of()).startOperator()) {
        sandbox.apply(
            MANIFEST + "    other: {image: nodewright.internal/script, version: 1.0.0}\n");
        Await.until(
            "the new operator works on the node",
            TIMEOUT,
            () ->
                sandbox.client().batch().v1().jobs().inAnyNamespace().list().getItems().size()
                    == 4);
        Files.createFile(sandbox.node("node-0").file("/etc/go"));
        Await.until(
            "the rollout is complete",
            TIMEOUT,
            () ->
                NodeWrightViews.of(
                            sandbox
                                .client()
                                .resources(NodeWright.class)
                                .withName("running")
                                .require())
                        .status()
                        .status()
                    == Status.COMPLETE);
      }

      assertEquals("started\n", Files.readString(log));
    }
  }
}
