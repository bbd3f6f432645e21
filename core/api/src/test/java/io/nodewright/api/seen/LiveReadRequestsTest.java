package io.nodewright.api.seen;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.api.Keys;
import io.nodewright.api.job.OwnedAttempt;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which objects stay cached after a list or watch drops them, until a live read confirms their
/// deletion.
class LiveReadRequestsTest {

  @ParameterizedTest(name = "{0}: {1}")
  @DisplayName("a pod that may still be running is not dropped just because a list omits it")
  @CsvSource({
    "PENDING, false",
    "RUNNING, false",
    "UNKNOWN, false",
    "SUCCEEDED, true",
    "FAILED, true"
  })
  void unfinishedPod(Attempt.Phase phase, boolean mayVanish) {
    Attempt attempt =
        new Attempt("pod", "uid", Instant.EPOCH, phase, false, false, "", "", List.of());
    JobKey key = new JobKey("nw", new PackageRef("p", "1.0.0"), Stage.APPLY, "n1");

    assertEquals(
        mayVanish, LiveReadRequests.mayVanish(new OwnedAttempt("job", key, true, attempt)));
  }

  @ParameterizedTest(name = "finalizer {0}, being deleted {1}: {2}")
  @DisplayName("a NodeWright that has the finalizer is not dropped just because a list omits it")
  @CsvSource({"true, false, false", "true, true, false", "false, true, true", "false, false, true"})
  void nodeWrightWithFinalizer(boolean finalizer, boolean deleting, boolean mayVanish) {
    NodeWright stored =
        new KubernetesSerialization()
            .unmarshal(
                """
                apiVersion: nodewright.nvidia.com/v1alpha1
                kind: NodeWright
                metadata: {name: nw, uid: u, resourceVersion: "1", finalizers: [%s]%s}
                spec: {}
                """
                    .formatted(
                        finalizer ? Keys.FINALIZER : "example.com/other",
                        deleting ? ", deletionTimestamp: 2026-01-02T00:00:00Z" : ""),
                NodeWright.class);

    assertEquals(mayVanish, LiveReadRequests.mayVanish(NodeWrightViews.of(stored)));
  }
}
