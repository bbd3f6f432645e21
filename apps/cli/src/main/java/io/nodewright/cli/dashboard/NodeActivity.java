package io.nodewright.cli.dashboard;

import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.PackagePods;
import io.nodewright.cli.cluster.PackagePods.PackagePod;
import io.nodewright.cli.cluster.PackagePods.StepContainer;
import io.nodewright.cli.cluster.WatchCache;
import io.nodewright.cli.explain.ExplainRenderer;
import io.nodewright.cli.explain.OperatorEvents;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.StageState;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// A node's events and the logs of its failed steps. They load separately from the overview, so
/// that an unreachable kubelet does not delay it.
record NodeActivity(List<Log> logs, List<Event> events, List<String> eventProblems) {

  private static final int MAX_EVENTS = 50;
  private static final int LOG_LINES = 200;
  private static final int LOG_BYTES = 256 * 1024;
  private static final Pattern ANSI_ESCAPE = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]");

  /// The last lines of a failed step's log. `note` names the container, or says why there is no
  /// text.
  record Log(String title, String note, String text) {}

  record Event(
      String time, String age, boolean warning, String reason, int repeats, String message) {}

  static NodeActivity read(
      ApiClient api,
      String namespace,
      WatchCache.CachedLister read,
      DashboardSnapshot fleet,
      String node) {
    List<Log> logs = new ArrayList<>();
    List<PackageSpec> packages = new ArrayList<>();
    for (Rollout rollout : fleet.rollouts()) {
      Rollout.Member member = rollout.members().get(node);
      packages.addAll(rollout.view().spec().packages().values());
      if (member != null) {
        rollout.packagesOn(member.node()).stream()
            .filter(each -> each.state() == StageState.ERRORING)
            .forEach(each -> logs.add(log(api, namespace, rollout, node, each)));
      }
    }
    Redaction redaction = Redaction.of(packages);
    List<Event> events =
        OperatorEvents.read(read, node).reversed().stream()
            .filter(each -> each.object().equals("node/" + node))
            .limit(MAX_EVENTS)
            .map(each -> event(each, redaction))
            .toList();
    return new NodeActivity(logs, events, read.failures().stream().map(ApiFailure::line).toList());
  }

  private static Event event(OperatorEvents.RecordedEvent event, Redaction redaction) {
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
            ? redaction.apply(event.message())
            : event.message());
  }

  private static Log log(
      ApiClient api, String namespace, Rollout rollout, String node, PackageRecord failed) {
    String title = failed.ref().name() + ", " + failed.stage().word();
    try {
      List<PackagePod> pods =
          new PackagePods(api, namespace, true)
              .find(
                  new PackagePods.Query(
                      rollout.name(),
                      failed.ref().name(),
                      node,
                      failed.stage().word(),
                      PackagePods.AttemptFilter.ALL));
      if (pods.isEmpty()) {
        return new Log(title, "The pod is gone. Its log is on the host, under agentLogRoot.", "");
      }
      PackagePod pod =
          pods.reversed().stream().filter(PackagePod::failed).findFirst().orElse(pods.getLast());
      // Steps run in order, so the last one that started is the one that failed.
      List<StepContainer> started =
          pod.containers().stream().filter(StepContainer::started).toList();
      if (started.isEmpty()) {
        return new Log(title, "No container of pod " + pod.name() + " has started.", "");
      }
      String container = started.getLast().name();
      byte[] tail =
          api.get(
              "/api/v1/namespaces/%s/pods/%s/log?container=%s&tailLines=%s&limitBytes=%s"
                  .formatted(namespace, pod.name(), container, LOG_LINES, LOG_BYTES));
      String text = ANSI_ESCAPE.matcher(new String(tail, StandardCharsets.UTF_8)).replaceAll("");
      return new Log(
          title,
          "Pod %s, container %s".formatted(pod.name(), container),
          text.isEmpty() ? "(no output)" : rollout.redaction().apply(text));
    } catch (ApiFailure e) {
      return new Log(title, "Cannot read the log: " + e.line(), "");
    }
  }
}
