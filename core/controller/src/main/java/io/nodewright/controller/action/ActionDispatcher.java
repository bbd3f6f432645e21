package io.nodewright.controller.action;

import io.nodewright.api.job.JobSettings;
import io.nodewright.api.seen.WatchedPods;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.publish.EventWriter;
import io.nodewright.controller.publish.StatusWriter;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeEdit;
import java.time.InstantSource;

/// Dispatches each action to the writer for its kind of object.
public final class ActionDispatcher implements ActionExecutor {

  private final NodeWrites nodes;
  private final NodeMetadataWrites metadata;
  private final PodWrites pods;
  private final WatchedPods watched;
  private final JobWrites jobs;
  private final NameConflicts names;
  private final ConfigMapWrites configMaps;
  private final NodeWrightWrites nodeWrights;
  private final RevisionWrites revisions;
  private final StatusWriter statuses;
  private final EventWriter events;

  /// @param watched receives the results of evictions
  public ActionDispatcher(
      KubeApi api,
      InstantSource clock,
      Caches caches,
      WatchedPods watched,
      RejectedCreates refusals,
      JobSettings settings,
      String serviceAccount,
      StatusWriter statuses,
      EventWriter events) {
    this.nodes = new NodeWrites(api, caches, refusals, events, clock);
    this.metadata = new NodeMetadataWrites(api, caches, refusals, settings);
    this.pods = new PodWrites(api, settings.namespace(), watched, events, clock);
    this.watched = watched;
    this.jobs = new JobWrites(api, caches, refusals, settings, serviceAccount);
    this.names = new NameConflicts(api, refusals, settings.namespace());
    this.configMaps = new ConfigMapWrites(api, caches, refusals, settings);
    this.nodeWrights = new NodeWrightWrites(api, caches);
    this.revisions = new RevisionWrites(api, caches, refusals, settings.namespace());
    this.statuses = statuses;
    this.events = events;
  }

  @Override
  public Outcome perform(Action action, SequenceContext context) {
    Outcome outcome =
        switch (action) {
          case Action.PatchNode patch -> nodes.patch(patch, context);
          case Action.ConfirmGone confirm -> nodes.confirmGone(confirm);
          case Action.ConfirmPods confirm -> pods.confirm(confirm);
          case Action.ConfirmNode confirm -> nodes.confirm(confirm);
          case Action.LookAtName check -> names.check(check);
          case Action.TaintNode taint -> nodes.taint(taint, context);
          case Action.SetNodeConditions set -> nodes.setConditions(set);
          case Action.WriteNodeMetadata write -> metadata.write(write, context);
          case Action.DeleteNodeMetadata(var seen) -> metadata.delete(seen);
          case Action.CreateStageJob(var job) -> jobs.create(job);
          case Action.CreateInterruptJob(var job) -> jobs.create(job);
          case Action.CreateInspectionJob(var job) -> jobs.create(job);
          case Action.EndInterruptJob end -> jobs.end(end);
          case Action.EvictPod evict -> pods.evict(evict);
          case Action.CheckEviction check -> pods.check(check);
          case Action.DeletePod delete -> pods.delete(delete);
          case Action.DeleteJob delete -> jobs.delete(delete.seen());
          case Action.SuspendJob suspend -> jobs.suspend(suspend);
          case Action.MarkJobProcessed mark -> jobs.markProcessed(mark);
          case Action.NoteOnJob note -> jobs.note(note);
          case Action.PruneAttempt prune -> jobs.prune(prune);
          case Action.CreateConfigMap create -> configMaps.create(create);
          case Action.OpenConfigGate open -> configMaps.markChanging(open);
          case Action.ClaimFirstNode claim -> configMaps.claim(claim);
          case Action.ReplaceConfigMap replace -> configMaps.replace(replace);
          case Action.OrphanConfigMap(var seen) -> configMaps.orphan(seen);
          case Action.DeleteConfigMap(var seen) -> configMaps.delete(seen);
          case Action.AddFinalizer(var seen) -> nodeWrights.addFinalizer(seen);
          case Action.RemoveFinalizer(var seen) -> nodeWrights.removeFinalizer(seen);
          case Action.StampVersion stamp -> nodeWrights.stampVersion(stamp);
          case Action.RecordStops stops -> nodeWrights.recordStops(stops);
          case Action.RecordRollback rollback -> nodeWrights.recordRollback(rollback);
          case Action.CreateRevision create -> revisions.create(create);
          case Action.UpdateRevision update -> revisions.update(update);
          case Action.OrphanRevision orphan -> revisions.orphan(orphan);
          case Action.DeleteRevision(var seen) -> revisions.delete(seen);
          case Action.WriteStatus write -> writeStatus(write);
          case Action.RecordEvent(var event) -> {
            events.record(event);
            yield Outcome.UNCHANGED;
          }
        };
    if (outcome instanceof Outcome.Done) {
      TransitionLog.log(action);
      if (action instanceof Action.PatchNode patch
          && patch.edits().contains(new NodeEdit.Cordon())) {
        watched.cordoned(patch.seen().name());
      }
    }
    return outcome;
  }

  @Override
  public void reread(Action action) {
    switch (action) {
      case Action.PatchNode patch -> nodes.reread(patch.seen());
      case Action.ConfirmGone _,
          Action.ConfirmPods _,
          Action.CheckEviction _,
          Action.ConfirmNode _,
          Action.LookAtName _ -> {} // these actions only read
      case Action.TaintNode taint -> nodes.reread(taint.seen());
      case Action.SetNodeConditions set -> nodes.reread(set.seen());
      case Action.WriteNodeMetadata write -> metadata.reread(write);
      case Action.DeleteNodeMetadata(var seen) -> metadata.reread(seen);
      case Action.CreateStageJob(var job) -> jobs.reread(job);
      case Action.CreateInterruptJob(var job) -> jobs.reread(job);
      case Action.CreateInspectionJob(var job) -> jobs.reread(job.pod());
      case Action.EndInterruptJob end -> jobs.reread(end.seen());
      case Action.EvictPod _, Action.DeletePod _ -> {} // a failure does not end the sequence
      case Action.DeleteJob delete -> jobs.reread(delete.seen());
      case Action.SuspendJob suspend -> jobs.reread(suspend.seen());
      case Action.MarkJobProcessed mark -> jobs.reread(mark.seen());
      case Action.NoteOnJob note -> jobs.reread(note.seen());
      case Action.PruneAttempt prune -> jobs.rereadAttempt(prune);
      case Action.CreateConfigMap create -> configMaps.reread(create);
      case Action.OpenConfigGate open -> configMaps.reread(open.seen());
      case Action.ClaimFirstNode claim -> configMaps.reread(claim.seen());
      case Action.ReplaceConfigMap replace -> configMaps.reread(replace.seen());
      case Action.OrphanConfigMap(var seen) -> configMaps.reread(seen);
      case Action.DeleteConfigMap(var seen) -> configMaps.reread(seen);
      case Action.AddFinalizer(var seen) -> nodeWrights.reread(seen);
      case Action.RemoveFinalizer(var seen) -> nodeWrights.reread(seen);
      case Action.StampVersion stamp -> nodeWrights.reread(stamp.seen());
      case Action.RecordStops stops -> nodeWrights.reread(stops.seen());
      case Action.RecordRollback rollback -> nodeWrights.reread(rollback.seen());
      case Action.CreateRevision create -> revisions.reread(create);
      case Action.UpdateRevision update -> revisions.reread(update.seen());
      case Action.OrphanRevision orphan -> revisions.reread(orphan.seen());
      case Action.DeleteRevision(var seen) -> revisions.reread(seen);
      case Action.WriteStatus write -> nodeWrights.reread(write.seen());
      case Action.RecordEvent _ -> {}
    }
  }

  @Override
  public boolean sendsAtOnce(Action action) {
    return action instanceof Action.WriteStatus write
        ? write.urgent()
        : !(action instanceof Action.RecordEvent);
  }

  private Outcome writeStatus(Action.WriteStatus write) {
    if (write.urgent()) {
      return statuses.write(write.seen(), write.status()) ? Outcome.DONE : Outcome.UNCHANGED;
    }
    statuses.writeSoon(write.seen(), write.status());
    return Outcome.UNCHANGED;
  }
}
