package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.nodewright.api.Keys;
import io.nodewright.api.pod.ExhaustedBudget;
import io.nodewright.api.pod.PodViews;
import io.nodewright.api.seen.ViewChange;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.engine.drain.Workloads;
import io.nodewright.engine.names.ByName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches all pods and PodDisruptionBudgets while any NodeWright's `nodeOrder` depends on them.
/// Changes trigger no reconcile: the order matters only when the next node can start, and that
/// triggers a reconcile anyway.
public final class WorkloadCache {
  /// How long to wait for the first list of PodDisruptionBudgets before ignoring them. An outdated
  /// ClusterRole may not allow listing them.
  private static final Duration BUDGETS_TIMEOUT = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(WorkloadCache.class);

  private final KubeApi api;
  private final PodViews views;
  private final Scheduler scheduler;
  private final Runnable listed;
  private final Set<String> wantedBy = new HashSet<>();
  private @Nullable Watches watches;

  /// @param listed called when a list has completed
  public WorkloadCache(KubeApi api, String namespace, Scheduler scheduler, Runnable listed) {
    this.api = api;
    this.views = new PodViews(namespace);
    this.scheduler = scheduler;
    this.listed = listed;
  }

  /// Records whether a NodeWright needs the workloads, and starts or stops the watches.
  synchronized void want(String nodeWright, boolean wanted) {
    if (wanted) {
      wantedBy.add(nodeWright);
    } else {
      wantedBy.remove(nodeWright);
    }
    update();
  }

  /// Drops the requests of all other NodeWrights, and stops the watches if no request remains.
  public synchronized void retain(Set<String> nodeWrights) {
    wantedBy.retainAll(nodeWrights);
    update();
  }

  synchronized Workloads snapshot() {
    return watches == null ? Workloads.UNKNOWN : watches.snapshot();
  }

  private void update() {
    if (watches == null && !wantedBy.isEmpty()) {
      watches = new Watches();
    } else if (watches != null && wantedBy.isEmpty()) {
      watches.stop();
      watches = null;
    }
  }

  private final class Watches {
    private final SortedMap<String, List<Workloads.Member>> onNodes = new TreeMap<>();
    private @Nullable SortedMap<String, List<Workloads.Member>> sharedCopy;
    private final TrimmedCache<PodDisruptionBudget, ExhaustedBudget> budgets =
        new TrimmedCache<>(
            new UidMapper<>(PodDisruptionBudget::new, ExhaustedBudget::of), (_, _) -> {});
    private final AtomicBoolean awaitsPods = new AtomicBoolean(true);
    private final AtomicBoolean awaitsBudgets = new AtomicBoolean(true);
    private final List<KubeApi.Watch> running;

    Watches() {
      TrimmedCache<Pod, Workloads.Member> pods =
          new TrimmedCache<>(
              new UidMapper<>(Pod::new, pod -> views.of(pod).flatMap(Workloads.Member::of)),
              this::index,
              (_, _) -> {});
      running =
          List.of(
              api.watch(
                  Query.all(Pod.class).withoutLabel(Keys.PACKAGE), pods, _ -> endWait(awaitsPods)),
              api.watch(
                  Query.all(PodDisruptionBudget.class), budgets, _ -> endWait(awaitsBudgets)));
      scheduler.after(
          BUDGETS_TIMEOUT,
          () -> {
            if (awaitsBudgets.get()) {
              LOG.warn(
                  "cannot list PodDisruptionBudgets, so nodeOrder ignores them; check the operator's ClusterRole");
              endWait(awaitsBudgets);
            }
          });
    }

    private void endWait(AtomicBoolean waiting) {
      waiting.set(false);
      listed.run();
    }

    private void index(ViewChange<Workloads.Member> change) {
      switch (change) {
        case ViewChange.Appeared(Workloads.Member pod) -> edit(pod.node(), pods -> pods.add(pod));
        case ViewChange.Gone(Workloads.Member pod) -> edit(pod.node(), pods -> pods.remove(pod));
        case ViewChange.Changed(Workloads.Member before, Workloads.Member now) ->
            edit(now.node(), pods -> pods.set(pods.indexOf(before), now));
      }
    }

    /// Applies `edit` to a copy of the node's pod list, because earlier snapshots share the old
    /// list.
    private synchronized void edit(String node, Consumer<List<Workloads.Member>> edit) {
      List<Workloads.Member> pods = new ArrayList<>(onNodes.getOrDefault(node, List.of()));
      edit.accept(pods);
      onNodes.compute(node, (_, _) -> pods.isEmpty() ? null : List.copyOf(pods));
      sharedCopy = null;
    }

    private synchronized SortedMap<String, List<Workloads.Member>> pods() {
      if (sharedCopy == null) {
        sharedCopy = ByName.copyOf(onNodes);
      }
      return sharedCopy;
    }

    Workloads snapshot() {
      if (awaitsPods.get() || awaitsBudgets.get()) {
        return Workloads.UNKNOWN;
      }
      return new Workloads(true, pods(), ExhaustedBudget.byNamespace(budgets.views().values()));
    }

    void stop() {
      awaitsBudgets.set(false);
      running.forEach(watch -> watch.stop().run());
    }
  }
}
