package io.nodewright.simulation.mutant;

import io.nodewright.engine.Decision;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.action.StageJobBuilder;
import io.nodewright.engine.inspection.InspectionOutcome;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.NodeInspections;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.KnownSteps;
import io.nodewright.engine.revision.PauseStep;
import io.nodewright.engine.revision.RolloutSettings;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeWrightSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.ParsedAnnotation;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Deliberate engine bugs that skip inspections or disregard their results.
final class InspectionMutations {

  private final Safeguards safeguards;

  InspectionMutations(Safeguards safeguards) {
    this.safeguards = safeguards;
  }

  FleetSnapshot seen(FleetSnapshot seen, String subject) {
    NodeWrightView view = seen.nodeWrights().get(subject);
    if (view == null) {
      return seen;
    }
    RolloutSettings rollout = view.spec().rollout();
    if (!safeguards.on(Safeguard.PREFLIGHT) || !safeguards.on(Safeguard.PREFLIGHT_OPT_IN)) {
      return withRollout(seen, view, rollout.pauseAt(), safeguards.on(Safeguard.PREFLIGHT));
    }
    if (!safeguards.on(Safeguard.REPAIR_APPROVAL)
        && view.status().observedGeneration() == view.generation()) {
      return withRollout(seen, view, List.of(), rollout.preflight());
    }
    if (!safeguards.on(Safeguard.UNKNOWN_STEPS)) {
      var packages = new TreeMap<>(view.spec().packages());
      packages.replaceAll(
          (_, each) ->
              each.toBuilder()
                  .inspection(each.inspection().with(new KnownSteps(true, true, false)))
                  .build());
      return withSpec(seen, view, view.spec().toBuilder().packages(packages).build());
    }
    if (!safeguards.on(Safeguard.PREFLIGHT_RESULT)) {
      return withFailedPreflights(seen);
    }
    if (!safeguards.on(Safeguard.FIRST_ANSWER)) {
      return RecordMutations.withRecords(
          seen,
          subject,
          record -> answering(record, Inspection.NEEDS_INTERRUPT, InspectionOutcome.INTERRUPT));
    }
    if (!safeguards.on(Safeguard.SECOND_ANSWER)) {
      return RecordMutations.withRecords(
          seen,
          subject,
          record -> answering(record, Inspection.STILL_NEEDS_INTERRUPT, InspectionOutcome.LIVE));
    }
    return safeguards.on(Safeguard.RECHECK_ALONE) ? seen : withOwnJobs(seen, subject);
  }

  Decision decision(Decision decision) {
    return Mutations.with(
        decision,
        decision.nodes().stream()
            .map(
                each ->
                    new NodeActions(
                        each.node(),
                        each.inProgress(),
                        each.actions().stream().map(this::action).toList()))
            .toList(),
        decision.own());
  }

  private Action action(Action action) {
    return action instanceof Action.CreateStageJob(StageJob job)
        ? new Action.CreateStageJob(
            StageJobBuilder.builder(job)
                .ignoreMarkers(job.ignoreMarkers() && safeguards.on(Safeguard.REPAIR_ALL_STEPS))
                .pulledImages(
                    safeguards.on(Safeguard.PINNED_IMAGES) ? job.pulledImages() : new TreeMap<>())
                .build())
        : action;
  }

  private static FleetSnapshot withRollout(
      FleetSnapshot seen, NodeWrightView view, List<PauseStep> pauseAt, boolean preflight) {
    RolloutSettings old = view.spec().rollout();
    var rollout = new RolloutSettings(pauseAt, old.onFailure(), old.historyLimit(), preflight);
    return withSpec(seen, view, view.spec().toBuilder().rollout(rollout).build());
  }

  private static FleetSnapshot withSpec(
      FleetSnapshot seen, NodeWrightView view, NodeWrightSpec spec) {
    SortedMap<String, NodeWrightView> views = new TreeMap<>(seen.nodeWrights());
    views.put(view.name(), RolloutMutations.copy(view, view.disabled(), spec, view.status()));
    return Mutations.with(seen, seen.nodes(), views);
  }

  private static FleetSnapshot withFailedPreflights(FleetSnapshot seen) {
    var jobs = new TreeMap<>(seen.jobs());
    jobs.replaceAll(
        (_, all) -> all.stream().map(InspectionMutations::withoutPreflightPods).toList());
    return seen.toBuilder().jobs(jobs).build();
  }

  /// Hides a preflight Job's Pods, so that the engine sees no result and reports a failure.
  private static JobFacts withoutPreflightPods(JobFacts job) {
    return job.key().inspection() == Inspection.PREFLIGHT
        ? job.toBuilder().attempts(List.of()).build()
        : job;
  }

  private static FleetSnapshot withOwnJobs(FleetSnapshot seen, String subject) {
    var jobs = new TreeMap<>(seen.jobs());
    jobs.replaceAll(
        (_, all) -> all.stream().filter(job -> job.key().nodeWright().equals(subject)).toList());
    return seen.toBuilder().jobs(jobs).build();
  }

  /// Replaces the outcome of every stored result of that inspection.
  private static NodeRecord answering(
      NodeRecord record, Inspection kind, InspectionOutcome outcome) {
    RolloutRecord rollout = record.rollout().value();
    var packages = new TreeMap<>(rollout.inspections().packages());
    packages.replaceAll(
        (_, stored) -> {
          InspectionResult last = stored.latest(kind);
          return last.present()
              ? stored.with(
                  kind, new InspectionResult(last.specHash(), outcome, last.since(), last.at(), ""))
              : stored;
        });
    return record.toBuilder()
        .rollout(
            new ParsedAnnotation<>(
                record.rollout().text(), rollout.withInspections(new NodeInspections(packages))))
        .build();
  }
}
