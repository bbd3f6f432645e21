package io.nodewright.systemtest.kill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.nodewright.api.Keys;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.sandbox.FailingChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks that a failed change leaves every host with the earlier revision, although the operator
/// is killed before and after each of its writes.
@Tag("slow")
@Timeout(value = 4, unit = TimeUnit.HOURS)
class RollbackKillTest {
  @ParameterizedTest(name = "version {0}, bad config {1}, onFailure {2}")
  @CsvSource({
    "2.0.0, false, Rollback, node-3",
    "2.0.0, false, Stop, node-3",
    "1.0.0, true, Rollback, node-1",
    "1.0.0, true, Stop, node-1"
  })
  void hostsReturnToTheFirstRevision(
      String version, boolean bad, String onFailure, String untouched, @TempDir Path folder)
      throws IOException, InterruptedException {
    String rollout = "onFailure: " + onFailure;
    String first = FailingChange.manifest("1.0.0", false, rollout, "");
    try (KillDrill drill =
            new KillDrill(FailingChange.NODES.size(), Map.of("JOB_BACKOFF_LIMIT", "0"));
        FailingChange app = new FailingChange(drill.sandbox(), folder)) {
      Resource<NodeWright> resource =
          drill.sandbox().client().resources(NodeWright.class).withName(FailingChange.NAME);
      Supplier<PublishedStatus> status = () -> NodeWrightViews.of(resource.require()).status();
      drill.sandbox().apply(first);
      drill.await("the first revision is complete", () -> status.get().status() == Status.COMPLETE);
      String id = status.get().rollout().revisionId();
      Map<String, String> files = app.files();
      Set<String> traces = app.traces(untouched);
      if (bad) {
        app.addHealthCheck();
      }

      drill.kills().arm();
      drill.sandbox().apply(FailingChange.manifest(version, bad, rollout, ""));
      drill.await(
          "the rollout has stalled", () -> status.get().trueCondition("Stalled").isPresent());
      if (onFailure.equals("Stop")) {
        drill
            .sandbox()
            .apply(
                first.replace(
                    "{name: app}",
                    "{name: app, annotations: {%s: '%s'}}".formatted(Keys.ROLLBACK_TO, id)));
      }
      drill.await(
          "the nodes have returned",
          () ->
              status.get().rollout().revisionId().equals(id)
                  && status.get().completeNodes().equals("4/4")
                  && app.cordoned().isEmpty());
      System.out.println(drill.kills().report());

      assertEquals(files, app.files());
      assertTrue(traces.containsAll(app.traces(untouched)), untouched + " ran a Job or rebooted");
      assertEquals(
          onFailure.equals("Rollback"), status.get().trueCondition("RolledBack").isPresent());
      assertTrue(drill.kills().count() >= 40, drill.kills()::report);
    }
  }
}
