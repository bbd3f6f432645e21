package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.internal.BudgetDenial;
import io.nodewright.api.pod.Evictions;
import io.nodewright.api.pod.PodViews;
import io.nodewright.api.seen.WatchedPods;
import io.nodewright.controller.cache.PodCaches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.publish.EventWriter;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.drain.BlockReason;
import io.nodewright.engine.drain.DrainTexts;
import io.nodewright.engine.drain.PodRef;
import io.nodewright.engine.drain.PodView;
import io.nodewright.engine.drain.Refused;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Evicts and deletes pods by UID. A failed eviction does not end the sequence, because the next
/// pod may have another disruption budget.
final class PodWrites {

  private static final Logger LOG = LoggerFactory.getLogger(PodWrites.class);

  /// A denial that stays the same is explained again after this many attempts.
  private static final int EXPLAIN_EVERY = 10;

  private final KubeApi api;
  private final BudgetReads budgets;
  private final String namespace;
  private final PodViews views;
  private final WatchedPods pods;
  private final EventWriter events;
  private final InstantSource clock;

  PodWrites(
      KubeApi api, String namespace, WatchedPods pods, EventWriter events, InstantSource clock) {
    this.api = api;
    this.budgets = new BudgetReads(api);
    this.namespace = namespace;
    this.views = new PodViews(namespace);
    this.pods = pods;
    this.events = events;
    this.clock = clock;
  }

  /// Verifies with a live list that the decision's snapshot included all of the node's pods.
  Outcome confirm(Action.ConfirmPods confirm) {
    List<PodView> listed =
        api.list(Query.all(Pod.class).withField("spec.nodeName", confirm.node())).stream()
            .flatMap(pod -> views.of(pod).stream())
            .filter(pod -> PodCaches.shows(pod, namespace))
            .toList();
    return pods.sawAll(confirm.node(), confirm.podsSeen(), listed)
        ? Outcome.UNCHANGED
        : new Outcome.Deferred("the pod cache for node %s is stale".formatted(confirm.node()));
  }

  Outcome evict(Action.EvictPod evict) {
    return send(
        new EvictionTarget(evict.pod(), evict.node(), evict.nodeWright()),
        () -> api.evict(Evictions.eviction(evict.pod(), evict.grace())));
  }

  Outcome delete(Action.DeletePod delete) {
    return send(
        new EvictionTarget(delete.pod(), delete.node(), delete.nodeWright()),
        () ->
            api.delete(
                Ref.pod(delete.pod().namespace(), delete.pod().name()),
                Evictions.deletion(delete.pod(), delete.grace())));
  }

  /// Checks with a dry-run eviction that the pod may be disrupted. A denial ends the sequence.
  Outcome check(Action.CheckEviction check) {
    PodRef pod = check.pod();
    try {
      api.evict(Evictions.dryRun(pod));
      Optional<BudgetDenial> denial = budgets.whileRebooting(pod, check.rebooting());
      if (denial.isEmpty()) {
        pods.allowed(pod);
        return Outcome.DONE;
      }
      pods.refuse(pod, check.nodeWright().name(), denial.get().reason(), denial.get().detail());
    } catch (KubernetesClientException e) {
      recordError(new EvictionTarget(pod, check.node(), check.nodeWright()), e);
    }
    return new Outcome.Deferred(
        "the dry-run eviction of %s did not succeed".formatted(pod.shown()));
  }

  /// A pod, its node, and the NodeWright that drains it.
  private record EvictionTarget(PodRef pod, NodeView node, NodeWrightView nodeWright) {}

  private Outcome send(EvictionTarget target, Runnable request) {
    PodRef pod = target.pod();
    try {
      request.run();
      pods.goes(pod);
      return Outcome.DONE;
    } catch (KubernetesClientException e) {
      return recordError(target, e);
    }
  }

  private Outcome recordError(EvictionTarget target, KubernetesClientException e) {
    if (e.getCode() == 404 || e.getCode() == 409) {
      pods.goes(target.pod()); // the pod is gone, or was replaced by one with the same name
      return Outcome.DONE;
    }
    Optional<String> budget = Evictions.refusedByBudget(e.getCode(), e.getStatus());
    if (budget.isPresent()) {
      recordDenial(target, budget.get());
      return Outcome.DONE;
    }
    String message = RequestFailure.of(e).message();
    if (e.getCode() == 429 || namespaceTerminating(e)) {
      pods.refuse(target.pod(), target.nodeWright().name(), BlockReason.EVICTION_DEFERRED, message);
      return Outcome.DONE;
    }
    LOG.atWarn()
        .addKeyValue("nodewright", target.nodeWright().name())
        .addKeyValue("node", target.node().name())
        .addKeyValue("error", message)
        .log("failed to evict {}", target.pod().shown());
    events.record(
        EventType.EVICTION_FAILED.event(
            new Action.Subject.OfNode(target.node().name(), target.node().uid()),
            new Action.Subject.OfNodeWright(target.nodeWright().name(), target.nodeWright().uid()),
            DrainTexts.evictionFailed(target.nodeWright().name(), target.pod(), message),
            clock.instant()));
    pods.failed(target.pod(), target.nodeWright().name(), message);
    return Outcome.DONE;
  }

  private void recordDenial(EvictionTarget target, String message) {
    PodRef pod = target.pod();
    String name = target.nodeWright().name();
    Optional<Refused> same =
        pods.lastRefusal(pod)
            .filter(last -> last.reason().ofBudget() && last.attempts() % EXPLAIN_EVERY != 0)
            .filter(last -> last.message().startsWith(message.replaceFirst("\\.$", "")));
    if (same.isPresent()) {
      pods.refuse(pod, name, same.get().reason(), same.get().message());
    } else {
      BudgetDenial denial = budgets.explain(pod);
      pods.refuse(pod, name, denial.reason(), denial.after(message));
    }
  }

  /// Such a namespace takes no eviction, but its pods are about to be deleted.
  private static boolean namespaceTerminating(KubernetesClientException e) {
    return e.getStatus() != null
        && e.getStatus().getDetails() != null
        && e.getStatus().getDetails().getCauses().stream()
            .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
  }
}
