package io.nodewright.cli.dashboard;

import io.nodewright.engine.drain.DrainStart;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.snapshot.NodeRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A part of a node's run: its drain, or one stage.
///
/// @param kind `drain`, `stages`, `failed` or the stage's name; selects the color
record RunSpan(String kind, String label, Instant from, Instant to) {

  /// Splits a run into spans, taking each stage's times from its Job. If a Job has been deleted,
  /// falls back to the total durations that the node records, placed one after another.
  ///
  /// @param jobs the NodeWright's Jobs on the node
  static List<RunSpan> of(NodeRun run, List<JobFacts> jobs, NodeRecord record, Instant now) {
    Instant end = run.running() ? now : run.updated();
    List<JobFacts> own =
        jobs.stream()
            .filter(
                job ->
                    !job.key().inspects()
                        && !job.created().isBefore(run.started())
                        && !job.created().isAfter(end))
            .sorted(Comparator.comparing(JobFacts::created))
            .toList();
    List<RunSpan> spans = new ArrayList<>();
    if (coverEveryStage(own, run)) {
      own.forEach(job -> spans.add(ofJob(job, end)));
      if (run.drain().isPositive()) {
        spans.addFirst(finishedDrain(run, spans));
      }
    } else {
      spans.addAll(totals(run));
      own.stream().filter(JobFacts::unfinished).forEach(job -> spans.add(ofJob(job, end)));
    }
    DrainStart.read(record.drainStartText())
        .filter(_ -> run.running())
        .ifPresent(start -> spans.add(new RunSpan("drain", "drain", start, now)));
    return spans;
  }

  private static boolean coverEveryStage(List<JobFacts> jobs, NodeRun run) {
    for (NodeRun.PackageStages ran : run.packages()) {
      List<Stage> found =
          jobs.stream()
              .filter(job -> job.packages().contains(ran.ref()))
              .map(job -> job.key().stage())
              .toList();
      if (!found.containsAll(ran.stages())) {
        return false;
      }
    }
    return !jobs.isEmpty();
  }

  private static RunSpan ofJob(JobFacts job, Instant end) {
    String stage = job.key().word();
    String label = job.key().ref().name() + " " + stage;
    return switch (job.phase()) {
      case JobPhase.Complete(Instant at) -> new RunSpan(stage, label, job.created(), at);
      case JobPhase.Failed(_, _, Instant at) -> new RunSpan("failed", label, job.created(), at);
      case JobPhase.Unfinished _, JobPhase.Failing _, JobPhase.Lost _ ->
          new RunSpan(job.failedAttempts() > 0 ? "failed" : stage, label, job.created(), end);
    };
  }

  /// The span of a finished drain. Only its duration is recorded, so it is placed in the first gap
  /// before a Job that is long enough.
  private static RunSpan finishedDrain(NodeRun run, List<RunSpan> jobs) {
    Instant free = run.started();
    for (RunSpan job : jobs) {
      Instant start = job.from().minus(run.drain());
      if (!start.isBefore(free)) {
        return new RunSpan("drain", "drain", start, job.from());
      }
      free = Collections.max(List.of(free, job.to()));
    }
    return totals(run).getFirst();
  }

  private static List<RunSpan> totals(NodeRun run) {
    Instant drained = run.started().plus(run.drain());
    Instant staged = drained.plus(run.stages());
    return Stream.of(
            new RunSpan("drain", "drain", run.started(), drained),
            new RunSpan(run.failing() ? "failed" : "stages", "all stages", drained, staged),
            new RunSpan("interrupt", "interrupt", staged, staged.plus(run.interrupt())))
        .filter(span -> span.to().isAfter(span.from()))
        .toList();
  }
}
