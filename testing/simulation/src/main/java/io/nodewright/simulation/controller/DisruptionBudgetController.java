package io.nodewright.simulation.controller;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiFailure;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.Evictor;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.Metadata;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The disruption controller and the eviction API. The controller recomputes each
/// PodDisruptionBudget with a delay, while an eviction uses up an allowed disruption immediately.
public final class DisruptionBudgetController implements Evictor {

  /// The label that a budget selects its Pods by.
  public static final String APP = "app";

  private static final Duration LAG = Duration.ofMillis(300);

  private final EventQueue queue;
  private final ApiServer server;
  private final SortedMap<String, Budget> budgets = new TreeMap<>();

  public DisruptionBudgetController(EventQueue queue, ApiServer server) {
    this.queue = queue;
    this.server = server;
    server.subscribe(Kind.POD, this::podChanged);
  }

  private static final class Budget {
    private final int needed;
    private int allowed;
    private int healthy;
    private boolean counting;

    /// UIDs of evicted Pods that the controller has not yet seen terminating.
    private final Set<String> disrupted = new HashSet<>();

    private Budget(int needed) {
      this.needed = needed;
    }
  }

  /// Creates a budget for the Pods of an app.
  ///
  /// @param needed the budget's `minAvailable`
  public void put(String app, int needed) {
    budgets.put(app, new Budget(needed));
  }

  /// Deletes all budgets, as a user would to unblock a drain. Otherwise the drain of the last
  /// schedulable node could wait forever, because evicted Pods cannot be replaced on another node.
  public void deleteAll() {
    budgets.clear();
  }

  @Override
  public void evict(ApiClient client, String name, DeleteRequest deletion) {
    Pod pod = server.get(Kind.POD, name).orElse(null);
    Budget budget = pod == null ? null : budgets.get(app(pod));
    boolean another =
        pod != null
            && !deletion.uid().isEmpty()
            && !deletion.uid().equals(pod.getMetadata().getUid());
    if (pod == null || another || budget == null || Metadata.deleting(pod) || !running(pod)) {
      client.delete(Kind.POD, name, deletion);
      return;
    }
    if (budget.allowed <= 0) {
      throw ApiFailure.budget(refusal(name).orElseThrow());
    }
    budget.allowed--;
    budget.disrupted.add(pod.getMetadata().getUid());
    client.delete(Kind.POD, name, deletion);
  }

  @Override
  public Optional<String> refusal(String name) {
    Pod pod = server.get(Kind.POD, name).orElse(null);
    Budget budget = pod == null ? null : budgets.get(app(pod));
    if (pod == null
        || budget == null
        || Metadata.deleting(pod)
        || !running(pod)
        || budget.allowed > 0) {
      return Optional.empty();
    }
    return Optional.of(
        "The disruption budget %s needs %d healthy pods and has %d currently"
            .formatted(app(pod), budget.needed, budget.healthy));
  }

  private void podChanged(Change<Pod> change) {
    Budget budget = budgets.get(app(change.object()));
    if (budget != null && !budget.counting) {
      budget.counting = true;
      queue.after(LAG, "disruption controller", () -> count(app(change.object()), budget));
    }
  }

  private void count(String app, Budget budget) {
    budget.counting = false;
    Set<String> still = new HashSet<>();
    int healthy = 0;
    for (Pod pod : server.list(Kind.POD)) {
      String uid = pod.getMetadata().getUid();
      if (!app.equals(app(pod)) || Metadata.deleting(pod)) {
        continue;
      }
      if (budget.disrupted.contains(uid)) {
        still.add(uid);
      } else if (ready(pod)) {
        healthy++;
      }
    }
    budget.disrupted.retainAll(still);
    budget.healthy = healthy;
    budget.allowed = Math.max(0, healthy - budget.needed);
  }

  /// Whether the Pod is Running and Ready.
  public static boolean ready(Pod pod) {
    return running(pod)
        && NullDefaults.list(pod.getStatus().getConditions()).stream()
            .anyMatch(each -> "Ready".equals(each.getType()) && "True".equals(each.getStatus()));
  }

  private static boolean running(Pod pod) {
    return pod.getStatus() != null && "Running".equals(pod.getStatus().getPhase());
  }

  private static String app(Pod pod) {
    return NullDefaults.text(NullDefaults.map(pod.getMetadata().getLabels()).get(APP));
  }
}
