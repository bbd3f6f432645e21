package io.nodewright.systemtest.admission;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Continuously sends valid and invalid dry-run writes, and checks each admission response.
final class AdmissionLoad implements AutoCloseable {

  private static final int WRITERS = 3;
  private static final long PAUSE_MS = 20;
  private static final String POLICY =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: DeploymentPolicy
      metadata: {name: load}
      spec: {default: {budget: {count: 1}}}
      """;

  /// A NodeWright whose DeploymentPolicy is missing. Only the webhook can detect that.
  private static final String REFUSED =
      """
      apiVersion: nodewright.nvidia.com/v1alpha1
      kind: NodeWright
      metadata: {name: load}
      spec: {deploymentPolicy: nope}
      """;

  private final RawRequests requests;
  private final AtomicLong correctResponses = new AtomicLong();
  private final List<String> failures = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService writers = Executors.newScheduledThreadPool(WRITERS);
  private volatile boolean closed;

  AdmissionLoad(KubernetesClient client) {
    requests = new RawRequests(client);
    for (int i = 0; i < WRITERS; i++) {
      var _ = writers.scheduleWithFixedDelay(this::write, 0, PAUSE_MS, TimeUnit.MILLISECONDS);
    }
  }

  /// The number of writes that received the expected response.
  long correctResponses() {
    return correctResponses.get();
  }

  /// The unexpected responses.
  List<String> failures() {
    return List.copyOf(failures);
  }

  private void write() {
    RawRequests.Response accepted = requests.tryCreate("deploymentpolicies", POLICY);
    recordResponse(accepted.accepted(), accepted);
    RawRequests.Response refused = requests.tryCreate("nodewrights", REFUSED);
    recordResponse(refused.code() == 403 && refused.body().contains("not found"), refused);
  }

  private void recordResponse(boolean right, RawRequests.Response answer) {
    if (right) {
      correctResponses.incrementAndGet();
    } else if (!closed) {
      failures.add(Instant.now() + " " + answer);
    }
  }

  @Override
  public void close() {
    closed = true;
    writers.close();
  }
}
