package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.work.BlockingJob;
import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.engine.status.Verdict.Severity;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds out why a node that has work runs no pod, if `status.waits` does not say so already. The
/// result is either a routine wait, or `Overdue` for a wait that should take seconds.
record IdleCause(NodeContext node, List<Verdict> waits, boolean writes) {

  /// Waits that only the operator's own requests and watches end.
  private static final Set<Reason> FOR_THE_OPERATOR =
      EnumSet.of(
          Reason.STARTING,
          Reason.WAITS_FOR_WRITE,
          Reason.WAITS_FOR_CORDON,
          Reason.WAITS_FOR_CONFIG_MAP,
          Reason.WAITS_FOR_PODS_TO_BE_SEEN,
          Reason.WAITS_FOR_TAINT,
          Reason.CONFIG_CHANGE_OPENING,
          Reason.REBOOTED);

  /// Waits that a terminating Job prolongs, although their messages do not name it.
  private static final Set<Reason> FOR_JOBS =
      EnumSet.of(Reason.PREFLIGHT, Reason.INSPECTING, Reason.WAITS_FOR_INTERRUPT);

  private static final Set<Reason> RETRIED =
      EnumSet.of(Reason.POD_REJECTED, Reason.JOB_BACK_OFF, Reason.CORDON_LIFTED);

  private static final String CHECK_LOG = "check the operator's log for failed API requests";
  private static final String CHECK_JOB = "check the finalizers of the Job and of its pods";

  /// The wait for a write that precedes the status write, so that its failure hides the status too.
  static Optional<Verdict> ofWriteBeforeStatus(Action action) {
    String what =
        switch (action) {
          case Action.AddFinalizer _ -> "add its finalizer to the NodeWright";
          case Action.RemoveFinalizer _ -> "remove its finalizer from the NodeWright";
          case Action.StampVersion _, Action.RecordStops _, Action.RecordRollback _ ->
              "annotate the NodeWright";
          case Action.CreateRevision _,
              Action.UpdateRevision _,
              Action.OrphanRevision _,
              Action.DeleteRevision _ ->
              "write a ControllerRevision";
          default -> "";
        };
    return what.isEmpty()
        ? Optional.empty()
        : Optional.of(overdue("", "", "the operator cannot " + what, CHECK_LOG));
  }

  /// Whether there is something to explain.
  boolean applies() {
    return waits.stream().noneMatch(this::explains)
        && node.jobs().stream().noneMatch(IdleCause::runsPod);
  }

  /// Whether only a rejection explains the wait. It is reported for a limited time after each try.
  boolean onlyRejected() {
    List<Verdict> others = waits.stream().filter(wait -> !RETRIED.contains(wait.reason())).toList();
    return others.size() < waits.size() && new IdleCause(node, others, writes).applies();
  }

  /// A lifted cordon is no cause for work that does not wait for a cordon.
  private boolean explains(Verdict wait) {
    return wait.reason().severity().compareTo(Severity.HELD) >= 0
        && (wait.reason() != Reason.CORDON_LIFTED
            || first(Set.of(Reason.WAITS_FOR_CORDON)).isPresent());
  }

  /// Changes whenever the node makes progress. No reconcile may have seen a pod while it ran, so
  /// the end of a pod or Job counts too. Recorded Jobs do not, because they expire.
  String progress() {
    List<String> ended = new ArrayList<>();
    for (JobFacts job : node.jobs()) {
      if (!job.processed() && !job.deleting()) {
        job.attempts().stream().filter(IdleCause::ended).forEach(pod -> ended.add(pod.uid()));
        if (!job.unfinished()) {
          ended.add(job.uid());
        }
      }
    }
    return node.node().uid() + Objects.hash(node.cordon().held(), node.record().stateText(), ended);
  }

  Verdict cause() {
    return terminatingJob()
        .or(this::jobWithoutPod)
        .or(() -> first(FOR_THE_OPERATOR).map(wait -> overdue(wait, CHECK_LOG)))
        .or(this::routine)
        .orElseGet(this::unfinishedWrites);
  }

  private Optional<Verdict> terminatingJob() {
    return first(Set.of(Reason.WAITS_FOR_JOB_TO_GO))
        .or(() -> first(FOR_JOBS).flatMap(this::namingTerminatingJob))
        .map(
            wait ->
                overdue(
                    wait,
                    node.jobs().stream().anyMatch(JobFacts::deleting) ? CHECK_JOB : CHECK_LOG));
  }

  private Optional<Verdict> namingTerminatingJob(Verdict wait) {
    return node.jobs().stream()
        .filter(JobFacts::deleting)
        .findFirst()
        .map(
            job ->
                new BlockingJob(job)
                    .waitReason(wait.packageName(), wait.reason(), "waiting until %s is gone"));
  }

  private Optional<Verdict> jobWithoutPod() {
    return Stream.concat(node.ownJobs().stream(), node.ownInspections().stream())
        .filter(job -> job.active() && !job.deleting())
        .findFirst()
        .map(
            job ->
                overdue(
                    "",
                    "Job %s has no running pod, but has not finished".formatted(job.name()),
                    "check the Job's events, and that kube-controller-manager is running"));
  }

  /// A drain repeats its requests. With any other routine wait, the writes are what is late.
  private Optional<Verdict> routine() {
    return waits.stream()
        .filter(wait -> wait.reason().severity() == Severity.ROUTINE)
        .filter(wait -> !writes || wait.reason() == Reason.DRAINING)
        .findFirst()
        .map(wait -> wait.on(node.name()));
  }

  private Verdict unfinishedWrites() {
    // The migration marks a node as busy without naming a NodeWright.
    return "".equals(node.context().snapshot().busyNodes().get(node.name()))
        ? overdue(
            "",
            "waiting for the Skyhook operator's package pods to end",
            "run `kubectl nodewright migrate --check`")
        : overdue("", "the operator's updates of this node or its Jobs do not succeed", CHECK_LOG);
  }

  private Optional<Verdict> first(Set<Reason> reasons) {
    return waits.stream().filter(wait -> reasons.contains(wait.reason())).findFirst();
  }

  private Verdict overdue(Verdict wait, String remedy) {
    return overdue(
        wait.packageName(), wait.message(), wait.remedy().isEmpty() ? remedy : wait.remedy());
  }

  private Verdict overdue(String packageName, String cause, String remedy) {
    return overdue(node.name(), packageName, cause, remedy);
  }

  private static Verdict overdue(String node, String packageName, String cause, String remedy) {
    return new Verdict(
        node,
        packageName,
        Reason.OVERDUE,
        "no progress for over ten minutes: " + cause,
        new Since.Unknown(),
        remedy);
  }

  private static boolean runsPod(JobFacts job) {
    return job.active() && !job.deleting() && !job.attempts().stream().allMatch(IdleCause::ended);
  }

  private static boolean ended(Attempt pod) {
    return pod.phase() == Attempt.Phase.SUCCEEDED || pod.phase() == Attempt.Phase.FAILED;
  }
}
