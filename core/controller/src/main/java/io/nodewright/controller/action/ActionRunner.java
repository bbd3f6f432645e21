package io.nodewright.controller.action;

import io.nodewright.api.seen.Enqueuer;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.engine.Decision;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/// Runs each action sequence of a decision as a task, and enqueues reconciles as the tasks end.
/// Reconciles do not wait for a node's sequence; they skip the [#busyNodes].
public final class ActionRunner {

  private static final ActionSequence.Result NOTHING_DONE =
      new ActionSequence.Result.Completed(false);

  /// Consecutive failures after which a node no longer counts towards `maxBacklog`. Errors from a
  /// broken webhook look like API server overload, and must not hold back other nodes forever.
  private static final int STUCK_AFTER = 8;

  /// The next decision may repeat a sequence that changed nothing, which must not become a hot
  /// loop.
  private static final Duration PAUSE_AFTER_NOTHING_DONE = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(ActionRunner.class);

  private final ActionExecutor performer;
  private final RequestLimiter limiter;
  private final RequestLimiter evictionSlots;
  private final Scheduler scheduler;
  private final Enqueuer queue;
  private final Consumer<RuntimeException> internalErrors;
  private final Map<Target, String> running = new HashMap<>();
  private final Map<Target, Integer> failures = new HashMap<>();
  private final Set<Target> awaited = new HashSet<>();
  private final Set<Target> stuck = new HashSet<>();
  private final Set<Target> reporting = new HashSet<>();
  private long sequences;
  private volatile boolean stopping;

  /// @param internalErrors receives unexpected exceptions, after they are logged
  public ActionRunner(
      ActionExecutor performer,
      Scheduler scheduler,
      Enqueuer queue,
      Consumer<RuntimeException> internalErrors) {
    this.performer = performer;
    this.limiter = RequestLimiter.standard(scheduler);
    this.evictionSlots = RequestLimiter.forEvictions(scheduler);
    this.scheduler = scheduler;
    this.queue = queue;
    this.internalErrors = internalErrors;
  }

  /// Starts the decision's action sequence for each node, and returns at once. Skips nodes that are
  /// still running an earlier sequence, because the decision was made without its result.
  public void startNodes(Decision decision) {
    String nodeWright = decision.nodeWright();
    for (NodeActions sequence : decision.nodes()) {
      Priority.Level level =
          sequence.inProgress() ? Priority.Level.IN_PROGRESS : Priority.Level.NEW;
      start(new Target.OfNode(sequence.node()), nodeWright, level, sequence.actions());
    }
  }

  /// Like [#startNodes], for the actions on the NodeWright itself.
  public void startOwn(Decision decision) {
    String nodeWright = decision.nodeWright();
    if (!decision.own().isEmpty()) {
      start(new Target.OfNodeWright(nodeWright), nodeWright, Priority.Level.OWN, decision.own());
    }
  }

  /// How many sequences are running or waiting to send.
  public synchronized int running() {
    return running.size();
  }

  /// The nodes with a running sequence, each mapped to the sequence's NodeWright. The caller skips
  /// them, so this call also arranges a reconcile for when each sequence ends.
  public synchronized SortedMap<String, String> busyNodes() {
    SortedMap<String, String> busy = new TreeMap<>();
    running.forEach(
        (target, nodeWright) -> {
          switch (target) {
            case Target.OfNode(String node) -> {
              busy.put(node, nodeWright);
              awaited.add(target);
            }
            case Target.OfNodeWright _ -> {}
          }
        });
    return busy;
  }

  /// Whether actions on the NodeWright object itself are running. If so, this call also arranges a
  /// reconcile for when they end.
  public synchronized boolean ownSequenceRunning(String nodeWright) {
    Target target = new Target.OfNodeWright(nodeWright);
    if (!running.containsKey(target)) {
      return false;
    }
    awaited.add(target);
    return true;
  }

  /// Whether a reconcile must wait, because actions on the NodeWright object are changing what it
  /// would read. Like [#ownSequenceRunning], also arranges a reconcile for when the actions end.
  public synchronized boolean blocksReconcile(String nodeWright) {
    return ownSequenceRunning(nodeWright)
        && !reporting.contains(new Target.OfNodeWright(nodeWright));
  }

  /// The NodeWright's busy nodes that count towards `maxBacklog`. Excludes nodes whose actions
  /// failed for a reason other than overload, or failed `STUCK_AFTER` times in a row.
  public synchronized Set<String> writingNodes(String nodeWright) {
    Set<String> nodes = new HashSet<>();
    running.forEach(
        (target, owner) -> {
          if (target instanceof Target.OfNode(String node)
              && owner.equals(nodeWright)
              && !stuck.contains(target)) {
            nodes.add(node);
          }
        });
    return nodes;
  }

  /// Starts no further action, and waits up to `timeout` for requests in flight.
  public void stop(Duration timeout) throws InterruptedException {
    stopping = true;
    long end = scheduler.nanoTime() + timeout.toNanos();
    synchronized (this) {
      while (!running.isEmpty()) {
        long left = TimeUnit.NANOSECONDS.toMillis(end - scheduler.nanoTime());
        if (left <= 0) {
          return;
        }
        wait(left);
      }
    }
  }

  private synchronized void start(
      Target target, String nodeWright, Priority.Level level, List<Action> actions) {
    if (stopping || running.containsKey(target)) {
      return;
    }
    Priority priority = new Priority(level, sequences++);
    ActionSequence sequence =
        new ActionSequence(
            performer, limiter, evictionSlots, scheduler, () -> stopping, priority, actions);
    running.put(target, nodeWright);
    if (actions.stream().allMatch(ActionRunner::onlyReports)) {
      reporting.add(target);
    }
    scheduler.spawn(() -> run(target, nodeWright, sequence));
  }

  private static boolean onlyReports(Action action) {
    return action instanceof Action.RecordEvent
        || (action instanceof Action.WriteStatus write
            && !(write.urgent() && write.status().changesScheduling(write.seen().status())));
  }

  private void run(Target target, String nodeWright, ActionSequence sequence) {
    boolean wake = true;
    try {
      ActionSequence.Result result = sequence.run();
      wake = !result.equals(NOTHING_DONE);
      scheduler.sleep(backOffAfter(target, nodeWright, result));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      // This is a bug. Catch it here, so that it affects only this node or NodeWright.
      log(LOG.atError().setCause(e), target, nodeWright)
          .log("action failed with an internal error; retrying with back-off");
      internalErrors.accept(e);
      coolDown(target);
    } finally {
      finished(target, nodeWright, wake);
    }
  }

  /// Logs a sequence's result, and returns how long its target must back off.
  private Duration backOffAfter(Target target, String nodeWright, ActionSequence.Result result) {
    return switch (result) {
      case ActionSequence.Result.Completed _ -> resetBackOff(target);
      case ActionSequence.Result.Deferred(Action action, String why) -> {
        log(LOG.atDebug(), target, nodeWright)
            .addKeyValue("error", why)
            .log("{} was deferred", action.getClass().getSimpleName());
        yield resetBackOff(target);
      }
      case ActionSequence.Result.Failed(Action action, RequestFailure failure) -> {
        boolean unusual = failure.kind() == RequestFailure.Kind.REFUSED;
        boolean repeated = failures(target) % STUCK_AFTER == STUCK_AFTER - 1;
        log(unusual || repeated ? LOG.atWarn() : LOG.atDebug(), target, nodeWright)
            .addKeyValue("error", failure.message())
            .log(
                "{} {}",
                action.getClass().getSimpleName(),
                unusual ? "was refused" : repeated ? "keeps failing" : "was dropped");
        yield failure.kind() == RequestFailure.Kind.NOT_LEADING
            ? Duration.ZERO
            : backOff(target, failure.mayBeOverload());
      }
    };
  }

  private synchronized int failures(Target target) {
    return failures.getOrDefault(target, 0);
  }

  private synchronized Duration resetBackOff(Target target) {
    failures.remove(target);
    stuck.remove(target);
    return Duration.ZERO;
  }

  /// Counts a failure and returns the back-off. The first retry is immediate, because the object
  /// was just reread.
  private synchronized Duration backOff(Target target, boolean overload) {
    int count = failures.merge(target, 1, Integer::sum);
    if (!overload || count >= STUCK_AFTER) {
      stuck.add(target);
    }
    if (count == 1) {
      return Duration.ZERO;
    }
    long ceiling = Math.min(30_000, 500L << Math.min(count, 6));
    return scheduler.jitter(Duration.ofMillis(ceiling));
  }

  private void coolDown(Target target) {
    try {
      backOff(target, false);
      scheduler.sleep(backOff(target, false));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void finished(Target target, String nodeWright, boolean wake) {
    boolean reconcileWaits;
    synchronized (this) {
      running.remove(target);
      reporting.remove(target);
      reconcileWaits = awaited.remove(target);
      notifyAll();
    }
    if (stopping) {
      return;
    }
    if (wake) {
      queue.enqueueAll(); // other NodeWrights may have skipped the node while it was busy
    } else if (reconcileWaits) {
      switch (target) {
        case Target.OfNodeWright _ -> queue.enqueue(nodeWright);
        case Target.OfNode _ -> scheduler.after(PAUSE_AFTER_NOTHING_DONE, queue::enqueueAll);
      }
    }
  }

  private static LoggingEventBuilder log(
      LoggingEventBuilder line, Target target, String nodeWright) {
    LoggingEventBuilder named = line.addKeyValue("nodewright", nodeWright);
    return switch (target) {
      case Target.OfNode(String node) -> named.addKeyValue("node", node);
      case Target.OfNodeWright _ -> named;
    };
  }

  /// The node or NodeWright that a sequence acts on. Each target runs one sequence at a time.
  private sealed interface Target {
    record OfNode(String node) implements Target {}

    record OfNodeWright(String name) implements Target {}
  }
}
