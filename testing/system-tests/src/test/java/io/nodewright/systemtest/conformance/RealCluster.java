package io.nodewright.systemtest.conformance;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.hollow.HollowStep;
import io.nodewright.sandbox.kubelet.ContainerRuntime.Reporting;
import io.nodewright.simulation.conformance.ClusterFixture.Response;
import io.nodewright.simulation.conformance.ClusterFixture.ScriptedRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A real control plane with hollow nodes, shared by the conformance cases, which run concurrently.
final class RealCluster implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final double BACK_OFF_SCALE = 0.05;

  private final TestFolder folder = new TestFolder();
  private final Map<String, List<ScriptedRun>> scripts = new ConcurrentHashMap<>();
  private final Map<String, Integer> runs = new ConcurrentHashMap<>();
  private final Sandbox sandbox;

  RealCluster(int nodes) throws IOException {
    sandbox =
        TestSandboxes.start(
            SandboxOptions.in(folder.path())
                .withHollowNodes(nodes)
                .withBackOffScale(BACK_OFF_SCALE)
                .withHollow(this::runs, Reporting.EVERY_CHANGE));
  }

  Sandbox sandbox() {
    return sandbox;
  }

  KubernetesClient client() {
    return sandbox.client();
  }

  void script(String job, List<ScriptedRun> to) {
    scripts.put(job, to);
    runs.remove(job);
  }

  /// Sends a raw request, so that the client library cannot alter the body.
  Response send(String method, String path, String contentType, String body) {
    var http = client().getHttpClient();
    String server = client().getMasterUrl().toString();
    var request =
        http.newHttpRequestBuilder()
            .uri((server.endsWith("/") ? server.substring(0, server.length() - 1) : server) + path)
            .method(method, contentType, body)
            .build();
    try {
      HttpResponse<String> response =
          http.sendAsync(request, String.class).get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      return response.isSuccessful()
          ? Response.DONE
          : new Response(response.code(), response.body());
    } catch (ExecutionException | TimeoutException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  private HollowStep runs(Pod pod, Container container, int attempt) {
    String job = pod.getMetadata().getLabels().get("batch.kubernetes.io/job-name");
    if (!container.getName().equals("work") || job == null) {
      return new HollowStep(Duration.ofMillis(100), 0);
    }
    List<ScriptedRun> script = scripts.getOrDefault(job, List.of(ScriptedRun.succeeds()));
    int earlier = runs.merge(job, 1, Integer::sum) - 1;
    ScriptedRun run = script.get(Math.min(earlier, script.size() - 1));
    return new HollowStep(run.takes(), run.code());
  }

  @Override
  public void close() {
    sandbox.close();
    folder.close();
  }
}
