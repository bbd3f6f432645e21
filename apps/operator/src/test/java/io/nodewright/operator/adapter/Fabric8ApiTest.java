package io.nodewright.operator.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.ListMeta;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobListBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.pod.Evictions;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.NotLeaderException;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.engine.drain.PodRef;
import io.nodewright.operator.FakeApiServer;
import io.nodewright.operator.leadership.FencedClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The requests that the adapter sends over HTTP.
class Fabric8ApiTest {
  private static final PodRef WEB = new PodRef("work", "web", "uid-of-web");
  private static final String POD = "/api/v1/namespaces/work/pods/web";

  private final FakeApiServer server = new FakeApiServer();
  private final KubeApi api = new Fabric8Api(server.client(), server.leaderClient());

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void readsAndWritesUseTheSamePaths() {
    for (Ref<?> ref :
        List.of(
            Ref.node("n"),
            Ref.nodeWright("w"),
            Ref.job("ns", "j"),
            Ref.pod("ns", "p"),
            Ref.configMap("ns", "c"))) {
      assertTrue(api.get(ref).isEmpty());
      assertEquals("GET " + ref.path(), server.requests().getLast().line());
    }
  }

  @Test
  void aPagedListKeepsItsSelectors() {
    server.answers(
        "GET /apis/batch/v1/namespaces/ns/jobs",
        new JobListBuilder().withMetadata(new ListMeta()).withItems(new Job()).build());
    List<Job> jobs = new ArrayList<>();
    api.forEach(
        Query.in("ns", Job.class).withLabel("ours").withField("status.successful", "0"), jobs::add);
    assertEquals(1, jobs.size());
    assertEquals(
        "fieldSelector=status.successful=0&labelSelector=ours&limit=500",
        server.requests().getLast().query());
  }

  @Test
  void onlyADryRunEvictionSetsTheQueryParameter() {
    server.answers("POST " + POD + "/eviction", new StatusBuilder().withStatus("Success").build());
    api.evict(Evictions.dryRun(WEB));
    api.evict(Evictions.eviction(WEB, Duration.ZERO));
    assertEquals(
        List.of("dryRun=All", ""),
        server.requests().stream().map(FakeApiServer.Request::query).toList());
  }

  @Test
  void aDeletionSendsItsPreconditionAndMayReturnNoObject() {
    server.answers("DELETE " + POD, new StatusBuilder().withStatus("Success").build());
    assertTrue(
        api.delete(Ref.pod("work", "web"), Evictions.deletion(WEB, Duration.ZERO)).isEmpty());
    assertTrue(server.requests().getLast().body().contains("uid-of-web"));
  }

  @Test
  void aClosedFenceStopsEveryWrite() {
    KubeApi standby =
        new Fabric8Api(
            server.client(),
            new FencedClient(server.client(), WriteFence.closed(() -> 0, Duration.ZERO)));
    assertThrows(NotLeaderException.class, () -> standby.create(new Job()));
    assertThrows(
        NotLeaderException.class, () -> standby.patch(Ref.node("n"), PatchType.JSON, "[]"));
    assertThrows(
        NotLeaderException.class, () -> standby.delete(Ref.node("n"), new DeleteOptions()));
    assertThrows(NotLeaderException.class, () -> standby.evict(Evictions.dryRun(WEB)));
    assertEquals(List.of(), server.requests());
  }
}
