package io.nodewright.cli.dashboard;

import io.nodewright.api.internal.PackageMasking;
import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.WatchCache;
import io.nodewright.cli.explain.ExplainRenderer;
import io.nodewright.cli.explain.OperatorEvents;
import io.nodewright.engine.action.EventType;
import io.nodewright.masking.Masker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// A node's events and the logs of its running and failed steps. They load separately from the
/// overview, so that an unreachable kubelet does not delay it.
record NodeActivity(List<StepLogs.Log> logs, List<Event> events, List<String> eventProblems) {

  private static final int MAX_EVENTS = 50;

  record Event(
      String time, String age, boolean warning, String reason, int repeats, String message) {}

  static NodeActivity read(
      ApiClient api,
      String namespace,
      WatchCache.CachedLister read,
      DashboardSnapshot fleet,
      String node) {
    List<StepLogs.Log> logs = new ArrayList<>();
    for (Rollout rollout : fleet.rollouts()) {
      Rollout.Member member = rollout.members().get(node);
      if (member != null) {
        logs.addAll(new StepLogs(api, namespace, rollout, member.node()).read(fleet.snapshot()));
      }
    }
    Masker masker =
        PackageMasking.masker(
            fleet.rollouts().stream()
                .flatMap(
                    each ->
                        PackageMasking.forms(
                            each.view(), fleet.snapshot().revisionsOf(each.view()))));
    List<Event> events =
        OperatorEvents.read(read, node).reversed().stream()
            .filter(each -> each.object().equals("node/" + node))
            .limit(MAX_EVENTS)
            .map(each -> event(each, masker))
            .toList();
    return new NodeActivity(logs, events, read.failures().stream().map(ApiFailure::line).toList());
  }

  private static Event event(OperatorEvents.RecordedEvent event, Masker masker) {
    boolean warning = event.type().equals("Warning");
    String age =
        event.time().isEmpty()
            ? ""
            : ExplainRenderer.formatAge(
                Duration.between(Instant.parse(event.time()), Instant.now()));
    return new Event(
        event.time(),
        age,
        warning,
        event.reason(),
        event.count() > 1 ? event.count() : 0,
        warning || event.reason().equals(EventType.INTERRUPT_REQUIRED.reason())
            ? masker.mask(event.message())
            : event.message());
  }
}
