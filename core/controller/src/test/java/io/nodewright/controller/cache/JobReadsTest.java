package io.nodewright.controller.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.PodListBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.FakeKubeApi;
import io.nodewright.engine.lifecycle.JobFacts;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// When a live read may remove a deleted Job from the cache.
class JobReadsTest {

  private static final String PODS = "GET /api/v1/namespaces/nodewright/pods";

  private final FakeKubeApi server = new FakeKubeApi();
  private final Caches caches = TestCaches.empty();
  private final JobReads reads = new JobReads(server, "nodewright", () -> caches);

  @BeforeEach
  void aJobWasSeen() {
    caches.jobs().put("job", TestJobs.job(""));
  }

  @Test
  @DisplayName("a deleted Job stays cached until its running pod is cached")
  void aPodThatIsNotSeen() {
    server.answers(PODS, new PodListBuilder().withItems(TestJobs.pod("Running")).build());

    assertThrows(KubernetesClientException.class, () -> reads.reread(seen()));
    assertTrue(caches.jobs().view("job").isPresent());

    caches.attempts().put("pod", TestJobs.pod("Running"));
    reads.reread(seen());
    assertEquals(List.of("pod"), namesOnTheNode(), "the pod appears as a lost Job");
  }

  @Test
  @DisplayName("finished pods do not keep a deleted Job cached")
  void aPodThatHasEnded() {
    server.answers(PODS, new PodListBuilder().withItems(TestJobs.pod("Failed")).build());

    reads.reread(seen());

    assertEquals(List.of(), namesOnTheNode());
    assertEquals(
        "{spec.nodeName=n1} {batch.kubernetes.io/controller-uid=uid-of-job}",
        server.requests().getLast().body());
  }

  @Test
  @DisplayName("a finished Job is removed without listing its pods")
  void aJobThatHadFinished() {
    caches.jobs().put("job", TestJobs.job("Complete"));

    reads.reread(seen());

    assertEquals(List.of(), namesOnTheNode());
    assertEquals(1, server.requests().size());
  }

  private JobFacts seen() {
    return caches.jobs().view("job").orElseThrow();
  }

  private List<String> namesOnTheNode() {
    return caches.jobsByNode().getOrDefault("n1", List.of()).stream().map(JobFacts::name).toList();
  }
}
