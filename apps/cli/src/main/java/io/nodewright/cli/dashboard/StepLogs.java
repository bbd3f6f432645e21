package io.nodewright.cli.dashboard;

import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.PackagePods;
import io.nodewright.cli.cluster.PackagePods.PackagePod;
import io.nodewright.cli.cluster.PackagePods.StepContainer;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeView;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the logs of one NodeWright's failed and running steps on a node.
record StepLogs(ApiClient api, String namespace, Rollout rollout, NodeView node) {
  private static final int LOG_LINES = 200;
  private static final int LOG_BYTES = 256 * 1024;
  private static final Pattern ANSI_ESCAPE = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]");

  /// The last lines of a step's log. `note` names the container, or says why there is no text.
  record Log(String title, String note, String text) {}

  private record PackageStage(String packageName, String stage, boolean failed) {
    Log log(String note, String text) {
      return new Log(
          "%s step: %s, %s".formatted(failed ? "failed" : "running", packageName, stage),
          note,
          text);
    }
  }

  List<Log> read(FleetSnapshot snapshot) {
    Stream<PackageStage> recorded =
        rollout.packagesOn(node).stream()
            .filter(
                each ->
                    each.state() == StageState.ERRORING || each.state() == StageState.IN_PROGRESS)
            .map(
                each ->
                    new PackageStage(
                        each.ref().name(),
                        each.stage().word(),
                        each.state() == StageState.ERRORING));
    // Add running Jobs, because the node state does not show retries or inspection Jobs.
    Stream<PackageStage> active =
        snapshot.jobsOn(node.name()).stream()
            .filter(JobFacts::active)
            .map(JobFacts::key)
            .filter(key -> key.nodeWright().equals(rollout.name()))
            .map(key -> new PackageStage(key.ref().name(), key.word(), false));
    return Stream.concat(recorded, active).distinct().flatMap(step -> log(step).stream()).toList();
  }

  private Optional<Log> log(PackageStage step) {
    try {
      List<PackagePod> pods =
          new PackagePods(api, namespace, true)
              .find(
                  new PackagePods.Query(
                      rollout.name(),
                      step.packageName(),
                      node.name(),
                      step.stage(),
                      PackagePods.AttemptFilter.ALL))
              .reversed();
      if (!step.failed()) {
        return pods.stream().findFirst().filter(pod -> !pod.failed()).map(pod -> tail(step, pod));
      }
      return Optional.of(
          pods.isEmpty()
              ? step.log("The pod is gone. Its log is on the host, under agentLogRoot.", "")
              : tail(
                  step,
                  pods.stream().filter(PackagePod::failed).findFirst().orElse(pods.getFirst())));
    } catch (ApiFailure e) {
      return Optional.of(step.log("Cannot read the log: " + e.line(), ""));
    }
  }

  private Log tail(PackageStage step, PackagePod pod) {
    // Steps run in order, so the last one that started is the one that runs or has failed.
    List<StepContainer> started = pod.containers().stream().filter(StepContainer::started).toList();
    if (started.isEmpty()) {
      return step.log("No container of pod " + pod.name() + " has started.", "");
    }
    String container = started.getLast().name();
    byte[] tail =
        api.get(
            "/api/v1/namespaces/%s/pods/%s/log?container=%s&tailLines=%s&limitBytes=%s"
                .formatted(namespace, pod.name(), container, LOG_LINES, LOG_BYTES));
    String text = ANSI_ESCAPE.matcher(new String(tail, StandardCharsets.UTF_8)).replaceAll("");
    return step.log(
        "Pod %s, container %s".formatted(pod.name(), container),
        text.isEmpty() ? "(no output)" : rollout.masker().mask(text));
  }
}
