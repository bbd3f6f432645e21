package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.pod.Evictions;
import io.nodewright.api.pod.PodViews;
import io.nodewright.api.seen.WatchedPods;
import io.nodewright.controller.port.Failure;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.publish.EventWriter;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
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

  private final KubeApi api;
  private final PodViews read;
  private final WatchedPods pods;
  private final EventWriter events;
  private final InstantSource clock;

  PodWrites(
      KubeApi api, String namespace, WatchedPods pods, EventWriter events, InstantSource clock) {
    this.api = api;
    this.read = new PodViews(namespace);
    this.pods = pods;
    this.events = events;
    this.clock = clock;
  }

  /// Verifies with a live list that the decision saw all of the node's pods.
  Outcome confirm(Action.ConfirmPods confirm) {
    List<PodView> listed =
        api.list(Query.all(Pod.class).withField("spec.nodeName", confirm.node())).stream()
            .flatMap(pod -> read.of(pod).stream())
            .toList();
    return pods.sawAll(confirm.node(), confirm.podsSeen(), listed)
        ? Outcome.UNCHANGED
        : new Outcome.Ended("the pod cache for node %s is stale".formatted(confirm.node()));
  }

  Outcome evict(Action.EvictPod evict) {
    return send(
        new Call(evict.pod(), evict.node(), evict.nodeWright()),
        () -> api.evict(Evictions.eviction(evict.pod(), evict.grace())));
  }

  Outcome delete(Action.DeletePod delete) {
    return send(
        new Call(delete.pod(), delete.node(), delete.nodeWright()),
        () ->
            api.delete(
                Ref.pod(delete.pod().namespace(), delete.pod().name()),
                Evictions.deletion(delete.pod(), delete.grace())));
  }

  /// Sends a dry-run eviction. The sequence continues to the reboot only if it succeeds.
  Outcome check(Action.CheckEviction check) {
    PodRef pod = check.pod();
    try {
      api.evict(Evictions.dryRun(pod));
      pods.allowed(pod);
      return Outcome.DONE;
    } catch (KubernetesClientException e) {
      answered(new Call(pod, check.node(), check.nodeWright()), e);
      return new Outcome.Ended("the dry-run eviction of %s did not succeed".formatted(pod.shown()));
    }
  }

  /// A pod, its node, and the NodeWright that drains it.
  private record Call(PodRef pod, NodeView node, NodeWrightView nodeWright) {}

  private Outcome send(Call call, Runnable request) {
    PodRef pod = call.pod();
    try {
      request.run();
      pods.goes(pod);
      return Outcome.DONE;
    } catch (KubernetesClientException e) {
      return answered(call, e);
    }
  }

  private Outcome answered(Call call, KubernetesClientException e) {
    if (e.getCode() == 404 || e.getCode() == 409) {
      pods.goes(call.pod()); // the pod is gone, or was replaced by one with the same name
      return Outcome.DONE;
    }
    Optional<String> budget = Evictions.refusedByBudget(e.getCode(), e.getStatus());
    if (budget.isPresent()) {
      pods.stays(new Refused(call.pod(), call.nodeWright().name(), budget.get(), clock.instant()));
      return Outcome.DONE;
    }
    String message = Failure.of(e).message();
    LOG.atWarn()
        .addKeyValue("nodewright", call.nodeWright().name())
        .addKeyValue("node", call.node().name())
        .addKeyValue("error", message)
        .log("failed to evict {}", call.pod().shown());
    events.record(
        EventType.EVICTION_FAILED.event(
            new Action.Subject.OfNode(call.node().name(), call.node().uid()),
            new Action.Subject.OfNodeWright(call.nodeWright().name(), call.nodeWright().uid()),
            DrainTexts.evictionFailed(call.nodeWright().name(), call.pod(), message),
            clock.instant()));
    pods.failed(call.pod(), call.nodeWright().name(), message);
    return Outcome.DONE;
  }
}
