package io.nodewright.engine;

import io.nodewright.engine.action.InspectionJob;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.JobTemplate;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What the agent reports when it inspects a host of a [TestFleet]. By default a package is valid,
/// needs its interrupt, and has not drifted.
final class TestHosts {
  static final String DIGEST = "sha256:" + "a".repeat(64);

  private final Map<String, String> reports = new HashMap<>();
  private final Set<String> repairable = new HashSet<>();

  private final Map<String, Map.Entry<String, Attempt.Phase>> configAnswers = new HashMap<>();
  private final UpdatingHosts updates = new UpdatingHosts();

  UpdatingHosts updates() {
    return updates;
  }

  /// Sets the agent's termination message.
  TestHosts report(String node, Inspection inspection, String text) {
    reports.put(node + inspection, text);
    return this;
  }

  /// Sets the answers of the `needs-interrupt` step before the first stage and after `config`.
  TestHosts answer(String node, String before, String after) {
    return report(node, Inspection.NEEDS_INTERRUPT, "result=" + before)
        .report(node, Inspection.STILL_NEEDS_INTERRUPT, "result=" + after);
  }

  /// Makes the node's next `apply` remove its drift.
  void repairable(String node) {
    repairable.add(node);
  }

  void started(JobKey job) {
    if (job.stage() == Stage.APPLY && repairable.remove(job.node())) {
      reports.remove(job.node() + Inspection.RECHECK);
    }
  }

  static JobFacts job(InspectionJob job, String name, String uid, Instant now) {
    PackageSpec spec = job.pod().spec();
    return JobFacts.builder(job.key(), name, uid, now)
        .ownerUid(job.pod().nodeWrightUid())
        .template(
            new JobTemplate(
                List.of(),
                spec.pulledImage(),
                spec.agentImage(Fixtures.settings().agentImage()),
                spec.env(),
                spec.resources(),
                job.pod().configKeys(),
                job.id()))
        .build();
  }

  /// Returns the inspection Job as finished, with the agent's report.
  JobFacts inspect(JobFacts job, Instant now) {
    String usual =
        switch (job.key().inspection()) {
          case PREFLIGHT, NONE -> "result=valid";
          case NEEDS_INTERRUPT, STILL_NEEDS_INTERRUPT -> "result=interrupt";
          case RECHECK -> "result=clean";
        };
    String report =
        job.key().ref().name().equals(UpdatingHosts.PACKAGE)
            ? updates.report(job.key())
            : reports.getOrDefault(job.key().node() + job.key().inspection(), usual);
    boolean fails = report.startsWith("result=invalid");
    List<Attempt.Container> containers =
        List.of(
            ended(InspectionJob.COPY_CONTAINER, job.template().packageImage(), 0, "", now),
            ended(
                InspectionJob.CONTAINER, job.template().agentImage(), fails ? 1 : 0, report, now));
    return job.toBuilder()
        .phase(
            fails
                ? new JobPhase.Failed("BackoffLimitExceeded", "", now)
                : new JobPhase.Complete(now))
        .attempts(
            List.of(
                new Attempt(
                    job.name(),
                    job.uid(),
                    now,
                    fails ? Attempt.Phase.FAILED : Attempt.Phase.SUCCEEDED,
                    false,
                    false,
                    "",
                    "",
                    containers)))
        .build();
  }

  /// Sets what the check container of the node's `config` reports, and the phase of its pod.
  void answerInConfig(String node, String message, Attempt.Phase phase) {
    configAnswers.put(node, Map.entry(message, phase));
  }

  List<Attempt> attemptsOfComplete(JobFacts job, Instant now) {
    var answer = configAnswers.get(job.key().node());
    if (answer == null || job.key().stage() != Stage.CONFIG) {
      return job.attempts();
    }
    Attempt.Container check =
        ended(job.template().initContainers().getLast(), "", 0, answer.getKey(), now);
    return List.of(
        new Attempt(
            job.name(), job.uid(), now, answer.getValue(), false, false, "", "", List.of(check)));
  }

  private static Attempt.Container ended(
      String name, String image, int code, String message, Instant now) {
    return new Attempt.Container(
        name,
        image,
        0,
        new Attempt.ContainerState.Terminated(code, "", message, now),
        "",
        "docker.io/" + image.replaceFirst(":.*", "@" + DIGEST));
  }
}
