package io.nodewright.controller.publish;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.resource.NodeWrightPatches;
import io.nodewright.api.resource.Statuses;
import io.nodewright.api.seen.Enqueuer;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.NotLeaderException;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes NodeWright statuses, skipping unchanged ones. Non-urgent updates are coalesced to at most
/// one per second, and fewer when writes are slow: a large fleet's status is our most expensive
/// request.
public final class StatusWriter {

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /// The pause after a write, as a multiple of the write's duration.
  private static final int PAUSE_FACTOR = 9;

  /// The target for the maximum age of a stored status. The pause is shortened so that one write,
  /// the pause and the next write fit into this time.
  private static final Duration TARGET_AGE = Duration.ofSeconds(15);

  /// A write that takes longer indicates overload: even the largest status normally takes 1 s.
  private static final Duration SLOW_AFTER = Duration.ofSeconds(3);

  /// A long pause, because retries fail until someone changes RBAC, a webhook or the CRD.
  private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(StatusWriter.class);

  private final Store store;
  private final Enqueuer queue;
  private final Scheduler scheduler;

  private final Map<String, DeferredWrite> deferred = new HashMap<>();
  private final Map<String, Long> nextAt = new HashMap<>();
  private final Map<String, Long> sentAt = new ConcurrentHashMap<>();
  private final Map<String, String> refused = new HashMap<>();
  private final Set<String> late = new HashSet<>();
  private final Set<String> inFlight = new HashSet<>();

  /// NodeWrights to enqueue when their status write ends, because a reconcile skipped actions while
  /// that write was in flight.
  private final Set<String> awaited = new HashSet<>();

  /// @param queue receives a NodeWright when its deferred write ends
  public StatusWriter(KubeApi api, Scheduler scheduler, Caches caches, Enqueuer queue) {
    this(new ClusterStore(api, caches), queue, scheduler);
  }

  StatusWriter(Store store, Enqueuer queue, Scheduler scheduler) {
    this.store = store;
    this.queue = queue;
    this.scheduler = scheduler;
  }

  /// Writes a status immediately, unless it equals the stored one.
  ///
  /// @param seen the NodeWright in the snapshot, whose UID and resourceVersion are the precondition
  /// @return whether anything was written
  /// @throws KubernetesClientException if the request fails
  public boolean write(NodeWrightView seen, PublishedStatus status) {
    synchronized (this) {
      deferred.remove(seen.name()); // this write supersedes any deferred one
    }
    return send(seen, status);
  }

  /// Encodes and writes a status later, unless a newer one replaces it first.
  public synchronized void writeSoon(NodeWrightView seen, PublishedStatus status) {
    boolean waiting = deferred.put(seen.name(), new DeferredWrite(seen, status)) != null;
    if (!waiting) {
      scheduler.after(untilNext(seen.name()), () -> sendDeferred(seen.name()));
    }
  }

  /// Whether a [#writeSoon] write is in flight. If so, also requests a reconcile for when it ends.
  public synchronized boolean writing(String nodeWright) {
    boolean writing = inFlight.contains(nodeWright);
    if (writing) {
      awaited.add(nodeWright);
    }
    return writing;
  }

  /// Whether a write has been in flight for so long that the API server must be overloaded.
  public boolean slow(String nodeWright) {
    Long sent = sentAt.get(nodeWright);
    return sent != null && scheduler.nanoTime() - sent > SLOW_AFTER.toNanos();
  }

  /// Drops the state of all NodeWrights except the given ones.
  public synchronized void retain(Set<String> nodeWrights) {
    deferred.keySet().retainAll(nodeWrights);
    nextAt.keySet().retainAll(nodeWrights);
    refused.keySet().retainAll(nodeWrights);
    late.retainAll(nodeWrights);
    awaited.retainAll(nodeWrights);
  }

  private void sendDeferred(String nodeWright) {
    DeferredWrite latest;
    synchronized (this) {
      latest = deferred.remove(nodeWright);
      // Drop this update if another write is in flight: that write changes the resourceVersion.
      if (latest == null || writing(nodeWright)) {
        return;
      }
      inFlight.add(nodeWright);
    }
    try {
      boolean written = send(latest.seen, latest.status);
      finishWrite(nodeWright, written);
    } catch (NotLeaderException e) {
      LOG.atDebug()
          .addKeyValue("nodewright", nodeWright)
          .log("skipping status update: not the leader");
      finishWrite(nodeWright, true);
    } catch (KubernetesClientException e) {
      RequestFailure failure = RequestFailure.of(e);
      if (failure.kind() == RequestFailure.Kind.REFUSED) {
        refused(nodeWright, failure.message());
        finishWrite(nodeWright, true);
        return;
      }
      LOG.atDebug()
          .addKeyValue("nodewright", nodeWright)
          .addKeyValue("error", failure.message())
          .log("failed to update status");
      if (failure.kind() != RequestFailure.Kind.PRECONDITION) {
        late(nodeWright, failure.message());
      }
      scheduler.after(PAUSE, () -> readAgain(latest.seen));
    }
  }

  /// Handles a rejected status write: backs off and warns once. The rollout continues with a stale
  /// status.
  private void refused(String nodeWright, String message) {
    boolean changed;
    synchronized (this) {
      nextAt.put(nodeWright, scheduler.nanoTime() + PAUSE_AFTER_REFUSAL.toNanos());
      changed = !message.equals(refused.put(nodeWright, message));
    }
    if (changed) {
      LOG.atWarn()
          .addKeyValue("nodewright", nodeWright)
          .addKeyValue("error", message)
          .log("status update was rejected");
    }
  }

  /// Logs that the stored status is stale, only once until a write succeeds again.
  private void late(String nodeWright, String message) {
    boolean changed;
    synchronized (this) {
      changed = late.add(nodeWright);
    }
    if (changed) {
      LOG.atWarn()
          .addKeyValue("nodewright", nodeWright)
          .addKeyValue("error", message)
          .log("failed to update status; it is stale until a retry succeeds");
    }
  }

  /// Ends a deferred write, and enqueues the NodeWright if needed.
  ///
  /// @param changed whether the next snapshot may differ
  private void finishWrite(String nodeWright, boolean changed) {
    boolean reconcileWaits;
    synchronized (this) {
      inFlight.remove(nodeWright);
      reconcileWaits = awaited.remove(nodeWright);
    }
    if (changed || reconcileWaits) {
      queue.enqueue(nodeWright);
    }
  }

  private void readAgain(NodeWrightView seen) {
    try {
      store.reread(seen);
      finishWrite(seen.name(), true);
    } catch (KubernetesClientException e) {
      scheduler.after(PAUSE, () -> readAgain(seen));
    }
  }

  private boolean send(NodeWrightView seen, PublishedStatus status) {
    if (stored(seen, status)) {
      return false;
    }
    long before = scheduler.nanoTime();
    sentAt.put(seen.name(), before);
    try {
      store.put(seen, status);
    } finally {
      sentAt.remove(seen.name(), before);
    }
    boolean wasLate;
    synchronized (this) {
      long now = scheduler.nanoTime();
      long took = now - before;
      long pause =
          Math.max(PAUSE.toNanos(), Math.min(PAUSE_FACTOR * took, TARGET_AGE.toNanos() - 2 * took));
      nextAt.put(seen.name(), now + pause);
      refused.remove(seen.name());
      wasLate = late.remove(seen.name());
    }
    if (wasLate) {
      LOG.atInfo().addKeyValue("nodewright", seen.name()).log("status updates have recovered");
    }
    return true;
  }

  private static boolean stored(NodeWrightView seen, PublishedStatus status) {
    return seen.status().present() && Statuses.storedAlike(seen.status(), status);
  }

  private Duration untilNext(String nodeWright) {
    Long next = nextAt.get(nodeWright);
    if (next == null) {
      return Duration.ZERO;
    }
    Duration left = Duration.ofNanos(next - scheduler.nanoTime());
    return left.isNegative() ? Duration.ZERO : left;
  }

  private record DeferredWrite(NodeWrightView seen, PublishedStatus status) {}

  /// Reads and writes the stored statuses. Tests substitute a fake.
  interface Store {
    /// Writes a status if the UID and resourceVersion still match `seen`, and caches the response.
    void put(NodeWrightView seen, PublishedStatus status);

    /// Reads the NodeWright into the cache.
    void reread(NodeWrightView seen);
  }

  private record ClusterStore(KubeApi api, Caches caches) implements Store {
    @Override
    public void put(NodeWrightView seen, PublishedStatus status) {
      caches
          .nodeWrights()
          .write(
              () ->
                  api.patch(
                      Ref.nodeWright(seen.name()).status(),
                      PatchType.JSON,
                      NodeWrightPatches.status(seen, status)));
    }

    @Override
    public void reread(NodeWrightView seen) {
      caches.nodeWrights().refresh(api, Ref.nodeWright(seen.name()), seen.uid());
    }
  }
}
