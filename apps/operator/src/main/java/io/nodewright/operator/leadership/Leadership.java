package io.nodewright.operator.leadership;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElector;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.operator.connection.Connection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lease-based leader election. After losing the lease, the replica becomes a candidate again
/// instead of exiting.
public final class Leadership implements LeaderElection {

  public static final String LEASE = "3c22c1ae.nvidia.com";

  /// How long a lease lasts after its last renewal.
  public static final Duration LEASE_DURATION = Duration.ofSeconds(15);

  /// How long after its last renewal the leader may still write.
  public static final Duration RENEW_DEADLINE = Duration.ofSeconds(10);

  /// The minimum delay between attempts to acquire or renew the lease. fabric8's jitter stretches
  /// it up to 2.2 times, so with the usual 2 s a handover could miss our 3 s target.
  public static final Duration RETRY_PERIOD = Duration.ofSeconds(1);

  /// Short enough that a failed lease request can be retried before the renew deadline.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);

  private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

  private final KubernetesClient client;
  private final WriteFence fence;
  private final FencedLease lease;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final AtomicReference<CompletableFuture<?>> election = new AtomicReference<>();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("leadership").unstarted(this::compete);

  /// @param client a client whose connections are shared
  /// @param identity unique to this process
  /// @param fence opened by each renewal; must be created with [#RENEW_DEADLINE]
  /// @param healthy the lease is neither acquired nor renewed while this is false
  /// @param onLeading called each time the fence goes from closed to open
  /// @param onRead receives the lease's resourceVersion after each read, before any write
  public Leadership(
      KubernetesClient client,
      String namespace,
      String identity,
      WriteFence fence,
      BooleanSupplier healthy,
      Runnable onLeading,
      Consumer<String> onRead) {
    this.client = Connection.withTimeout(client, REQUEST_TIMEOUT);
    this.fence = fence;
    this.lease =
        new FencedLease(
            new LeaseLock(namespace, LEASE, identity) {
              @Override
              protected LeaderElectionRecord toRecord(Lease read) {
                onRead.accept(read.getMetadata().getResourceVersion());
                return super.toRecord(read);
              }
            },
            fence,
            System::nanoTime,
            healthy,
            () -> {
              LOG.info("leading");
              onLeading.run();
            },
            by -> release(by, namespace, identity));
  }

  @Override
  public void start() {
    thread.start();
  }

  /// Leaves the election and releases the lease, so that the next leader need not wait for it to
  /// expire.
  @Override
  public void close() {
    stopped.countDown();
    CompletableFuture<?> running = election.get();
    if (running != null) {
      running.cancel(true); // releases the lease in this thread
    }
    fence.close();
  }

  /// Clears the lease's holder, if it is still this replica.
  private static void release(KubernetesClient by, String namespace, String identity) {
    String patch =
        """
        [{"op": "test", "path": "/spec/holderIdentity", "value": "%s"},
         {"op": "replace", "path": "/spec/holderIdentity", "value": ""},
         {"op": "replace", "path": "/spec/leaseDurationSeconds", "value": 1}]
        """
            .formatted(identity);
    by.leases()
        .inNamespace(namespace)
        .withName(LEASE)
        .patch(PatchContext.of(PatchType.JSON), patch);
  }

  private void compete() {
    Executor threads = task -> Thread.ofVirtual().name("election").start(task);
    try {
      while (stopped.getCount() > 0) {
        CountDownLatch ended = new CountDownLatch(1);
        CompletableFuture<?> running =
            new LeaderElector(client, config(ended::countDown), threads).start();
        election.set(running);
        // Wait for `running` or the stopped-leading callback, whichever comes first, because
        // `running` may never complete if the elector fails while stopping.
        CompletableFuture<?> endSignal = running.whenComplete((_, _) -> ended.countDown());
        ended.await();
        endSignal.cancel(true);
        running.cancel(true);
        if (stopped.await(RETRY_PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private LeaderElectionConfig config(Runnable onEnded) {
    LeaderCallbacks callbacks =
        new LeaderCallbacks(
            () -> {}, // onStartLeading: unused, as leading starts when the fence opens
            () -> {
              fence.close();
              if (stopped.getCount() > 0) {
                LOG.warn("lost the lease; writes are suspended until it is reacquired");
              }
              onEnded.run();
            },
            holder ->
                LOG.atDebug().addKeyValue("holder", holder).log("the lease has a new holder"));
    return new LeaderElectionConfig(
        lease, LEASE_DURATION, RENEW_DEADLINE, RETRY_PERIOD, callbacks, true, LEASE);
  }
}
