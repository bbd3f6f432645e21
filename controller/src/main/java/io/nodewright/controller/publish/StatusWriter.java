package io.nodewright.controller.publish;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.resource.NodeWrightPatches;
import io.nodewright.api.resource.StatusSize;
import io.nodewright.api.resource.Statuses;
import io.nodewright.api.seen.Alarm;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.port.Failure;
import io.nodewright.controller.port.FenceClosed;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The one writer of the status of NodeWrights. What is stored already is not written again; what
/// nobody waits for is written at most once per second, the latest one always, and seldom where a
/// write takes long: the status of a large fleet is the most expensive object that an API server
/// has from us.
public final class StatusWriter {

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /// How many times as long as a write took the next one waits: no pass is made meanwhile, and an
  /// API server that is busy with it has less for the nodes.
  private static final int REST = 9;

  /// However long writes take: people look at it.
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  /// Before a copy is tried again that was refused, not for what changed meanwhile: somebody has to
  /// change a policy or the CRD.
  private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(StatusWriter.class);

  private final Store store;
  private final Alarm queue;
  private final Scheduler scheduler;
  private final StatusSize size = new StatusSize(StatusSize.LIMIT);
  private final Map<String, Held> held = new HashMap<>();
  private final Map<String, Long> nextAt = new HashMap<>();
  private final Map<String, String> refused = new HashMap<>();
  private final Set<String> late = new HashSet<>();
  private final Set<String> inFlight = new HashSet<>();

  /// Those that a pass was to be made for while their status was on its way.
  private final Set<String> awaited = new HashSet<>();

  /// @param queue woken when a held write found another world
  public StatusWriter(KubeApi api, Scheduler scheduler, Caches caches, Alarm queue) {
    this(new ClusterStore(api, caches), queue, scheduler);
  }

  StatusWriter(Store store, Alarm queue, Scheduler scheduler) {
    this.store = store;
    this.queue = queue;
    this.scheduler = scheduler;
  }

  /// Writes a status now, unless it is stored already.
  ///
  /// @param seen the NodeWright as it was decided on; its UID and version are the precondition
  /// @return whether anything was written
  /// @throws KubernetesClientException as the API server answered
  public boolean write(NodeWrightView seen, PublishedStatus status) {
    synchronized (this) {
      held.remove(seen.name()); // an older one, by the same decisions
    }
    return send(seen, size.bounded(status));
  }

  /// Writes a status soon, unless it is stored already or a later one comes first. Costs nothing
  /// until then: a busy fleet has many that never are.
  public synchronized void writeSoon(NodeWrightView seen, PublishedStatus status) {
    boolean waiting = held.put(seen.name(), new Held(seen, status)) != null;
    if (!waiting) {
      scheduler.after(untilNext(seen.name()), () -> sendHeld(seen.name()));
    }
  }

  /// Whether a held status is being written; its end then wakes that NodeWright. Nothing is decided
  /// meanwhile: it would be on a version that is about to be replaced.
  public synchronized boolean writing(String nodeWright) {
    boolean writing = inFlight.contains(nodeWright);
    if (writing) {
      awaited.add(nodeWright);
    }
    return writing;
  }

  /// Forgets NodeWrights that are gone.
  ///
  /// @param nodeWrights those that there are
  public synchronized void only(Set<String> nodeWrights) {
    held.keySet().retainAll(nodeWrights);
    nextAt.keySet().retainAll(nodeWrights);
    refused.keySet().retainAll(nodeWrights);
    late.retainAll(nodeWrights);
    awaited.retainAll(nodeWrights);
  }

  private void sendHeld(String nodeWright) {
    Held latest;
    synchronized (this) {
      latest = held.remove(nodeWright);
      if (latest == null) {
        return;
      }
      inFlight.add(nodeWright);
    }
    try {
      boolean written = send(latest.seen, size.bounded(latest.status));
      landed(nodeWright, written);
    } catch (FenceClosed e) {
      LOG.atDebug()
          .addKeyValue("nodewright", nodeWright)
          .log("skipping status update: not the leader");
      landed(nodeWright, true);
    } catch (KubernetesClientException e) {
      Failure failure = Failure.of(e);
      if (failure.kind() == Failure.Kind.REFUSED) {
        refused(nodeWright, failure.message());
        landed(nodeWright, true);
        return;
      }
      LOG.atDebug()
          .addKeyValue("nodewright", nodeWright)
          .addKeyValue("error", failure.message())
          .log("failed to update status");
      if (failure.kind() != Failure.Kind.PRECONDITION) {
        late(nodeWright, failure.message());
      }
      scheduler.after(PAUSE, () -> readAgain(latest.seen));
    }
  }

  /// The NodeWright goes on without: its copy on the resource is late, and that is said once.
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

  /// Nodes go on meanwhile, and who reads the status has to know that it stands still: said once,
  /// until one is stored.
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

  /// @param changed whether a pass may find something else than before
  private void landed(String nodeWright, boolean changed) {
    boolean reconcileWaits;
    synchronized (this) {
      inFlight.remove(nodeWright);
      reconcileWaits = awaited.remove(nodeWright);
    }
    if (changed || reconcileWaits) {
      queue.wake(nodeWright);
    }
  }

  private void readAgain(NodeWrightView seen) {
    try {
      store.reread(seen);
      landed(seen.name(), true);
    } catch (KubernetesClientException e) {
      scheduler.after(PAUSE, () -> readAgain(seen));
    }
  }

  private boolean send(NodeWrightView seen, PublishedStatus status) {
    if (stored(seen, status)) {
      return false;
    }
    long before = scheduler.nanoTime();
    store.put(seen, status);
    boolean wasLate;
    synchronized (this) {
      long now = scheduler.nanoTime();
      long pause = Math.clamp(REST * (now - before), PAUSE.toNanos(), LONGEST_PAUSE.toNanos());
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

  private record Held(NodeWrightView seen, PublishedStatus status) {}

  /// Where statuses are stored.
  interface Store {
    /// Stores a status under the UID and version of `seen`, and takes the answer in.
    void put(NodeWrightView seen, PublishedStatus status);

    /// Reads the NodeWright into the cache.
    void reread(NodeWrightView seen);
  }

  private record ClusterStore(KubeApi api, Caches caches) implements Store {
    @Override
    public void put(NodeWrightView seen, PublishedStatus status) {
      caches
          .nodeWrights()
          .answered(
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
