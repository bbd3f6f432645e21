package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Names;
import io.nodewright.api.internal.FieldManagers;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.job.InspectionJobs;
import io.nodewright.api.job.InterruptJobs;
import io.nodewright.api.job.JobPatches;
import io.nodewright.api.job.JobSettings;
import io.nodewright.api.job.JobViews;
import io.nodewright.api.job.Owner;
import io.nodewright.api.job.StageJobs;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.cache.JobReads;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.Ref;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.InspectionJob;
import io.nodewright.engine.action.InterruptJob;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.internal.shared.JobSuspension;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.snapshot.Refusal;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes Jobs and their pods. Job names are deterministic, so a create counts as successful if our
/// own Job of that name already exists.
final class JobWrites {

  private static final Logger LOG = LoggerFactory.getLogger(JobWrites.class);

  private final KubeApi api;
  private final Deletions deletions;
  private final Caches caches;
  private final JobReads reads;
  private final RejectedCreates refusals;
  private final StageJobs stageJobs;
  private final InterruptJobs interruptJobs;
  private final InspectionJobs inspectionJobs;
  private final String namespace;
  private final String serviceAccount;
  private final DroppedJobFieldsWarning dropped = new DroppedJobFieldsWarning();

  JobWrites(
      KubeApi api,
      Caches caches,
      RejectedCreates refusals,
      JobSettings settings,
      String serviceAccount) {
    this.serviceAccount = serviceAccount;
    this.api = api;
    this.deletions = new Deletions(api);
    this.caches = caches;
    this.refusals = refusals;
    this.stageJobs = new StageJobs(settings);
    this.interruptJobs = new InterruptJobs(settings);
    this.inspectionJobs = new InspectionJobs(settings);
    this.namespace = settings.namespace();
    this.reads = new JobReads(api, namespace, () -> caches);
  }

  Outcome create(StageJob stage) {
    return create(stage.key(), stage.nodeWrightUid(), stageJobs.build(stage));
  }

  Outcome create(InterruptJob interrupt) {
    return create(interrupt.key(), interrupt.nodeWrightUid(), interruptJobs.build(interrupt));
  }

  Outcome create(InspectionJob inspection) {
    return create(
        inspection.key(), inspection.pod().nodeWrightUid(), inspectionJobs.build(inspection));
  }

  private Outcome create(JobKey key, String nodeWrightUid, Job wanted) {
    if (!serviceAccount.isEmpty()) {
      wanted.getSpec().getTemplate().getSpec().setServiceAccountName(serviceAccount);
    }
    try {
      dropped.check(wanted, caches.jobs().write(() -> api.create(wanted)));
      refusals.clear(key);
      return Outcome.DONE;
    } catch (KubernetesClientException e) {
      return switch (CreateFailure.of(e)) {
        case EXISTS -> existing(key, nodeWrightUid, wanted, e);
        case REFUSED -> {
          String message = RequestFailure.of(e).message();
          refusals.record(key, Refusal.Kind.REJECTED, object(wanted), message);
          yield new Outcome.Deferred(message);
        }
        case OTHER -> throw e;
      };
    }
  }

  Outcome delete(JobFacts seen) {
    try (var responses = caches.jobs().expectResponses()) {
      deletions
          .deleteInForeground(Ref.job(namespace, seen.name()), seen.uid())
          .ifPresentOrElse(responses::store, () -> reads.markDeleted(seen));
    }
    return Outcome.DONE;
  }

  Outcome suspend(Action.SuspendJob action) {
    return patch(action.seen(), JobPatches.suspend(action));
  }

  Outcome end(Action.EndInterruptJob action) {
    return patch(action.seen(), JobPatches.end(action));
  }

  Outcome markProcessed(Action.MarkJobProcessed action) {
    return patch(action.seen(), JobPatches.markProcessed(action));
  }

  /// A Job whose TTL cannot be changed still runs, and its result is usually read in time.
  private Outcome postponeTtl(Action.NoteOnJob action) {
    try {
      return send(action.seen(), JobPatches.note(action));
    } catch (KubernetesClientException e) {
      RequestFailure failure = RequestFailure.of(e);
      if (failure.kind() != RequestFailure.Kind.REFUSED) {
        throw e;
      }
      LOG.atWarn()
          .addKeyValue("job", action.seen().name())
          .addKeyValue("error", failure.message())
          .log("cannot extend the TTL that a webhook gave the Job");
      return Outcome.UNCHANGED;
    }
  }

  Outcome note(Action.NoteOnJob action) {
    if (action.postponesTtl()) {
      return postponeTtl(action);
    }
    Optional<JobSuspension> asked =
        JobSuspension.of(action.notes())
            .filter(each -> each.manager().equals(JobSuspension.LOOK_UP));
    if (asked.isPresent()) {
      String manager =
          api.get(Ref.job(namespace, action.seen().name()))
              .map(FieldManagers::ofSuspension)
              .orElse("");
      return note(
          new Action.NoteOnJob(
              action.seen(), asked.get().withManager(manager).addTo(action.notes())));
    }
    List<Event> events = action.wantsPodRejection() ? failedCreates(action.seen()) : List.of();
    return patch(action.seen(), JobPatches.note(action, events));
  }

  private List<Event> failedCreates(JobFacts job) {
    try {
      return api.list(
          Query.in(namespace, Event.class)
              .withField("involvedObject.uid", job.uid())
              .withField("reason", "FailedCreate"));
    } catch (KubernetesClientException e) {
      if (e.getCode() == 403) {
        return List.of(); // the Role in older charts does not allow listing events
      }
      throw e;
    }
  }

  Outcome prune(Action.PruneAttempt action) {
    try (var responses = caches.attempts().expectResponses()) {
      deletions
          .delete(Ref.pod(namespace, action.pod()), action.uid())
          .filter(pod -> pod.getMetadata().getDeletionTimestamp() != null)
          .ifPresentOrElse(
              responses::store, () -> caches.attempts().markDeleted(action.pod(), action.uid()));
    }
    return Outcome.DONE;
  }

  void reread(StageJob stage) {
    reread(Names.packageJob(stage.key()));
  }

  void reread(InterruptJob interrupt) {
    JobKey key = interrupt.key();
    reread(
        Names.interruptJob(
            key.nodeWright(), key.stage(), interrupt.interrupt().type(), key.node()));
  }

  private void reread(String name) {
    caches.jobs().read(api, Ref.job(namespace, name));
  }

  void reread(JobFacts seen) {
    reads.reread(seen);
  }

  void rereadAttempt(Action.PruneAttempt action) {
    caches.attempts().refresh(api, Ref.pod(namespace, action.pod()), action.uid());
  }

  /// Handles a create that found an existing Job, depending on who owns it. If it is ours, the next
  /// reconcile decides whether to keep it.
  private Outcome existing(
      JobKey key, String nodeWrightUid, Job wanted, KubernetesClientException exists) {
    Owner owner = new Owner(key.nodeWright(), nodeWrightUid);
    // If the conflicting Job is gone by now, rethrow the 409 to retry the create.
    Job found =
        new LostLabels(api, owner)
            .readAndRestore(
                caches.jobs(), Ref.job(namespace, wanted.getMetadata().getName()), wanted)
            .orElseThrow(() -> exists);
    boolean recognised = JobViews.of(found).isPresent();
    Owner.Claim claim = owner.claimOn(found);
    if (claim == Owner.Claim.OURS && recognised) {
      refusals.clear(key);
      return Outcome.DONE;
    }
    if (claim == Owner.Claim.OUR_PREDECESSORS && recognised) {
      return new Outcome.Deferred(
          "a Job from a deleted NodeWright with the same name still exists");
    }
    if (JobViews.finishedOrphan(found, key.nodeWright())) {
      deletions.deleteInForeground(
          Ref.job(namespace, found.getMetadata().getName()), found.getMetadata().getUid());
      throw exists;
    }
    String message = "the name belongs to another owner";
    refusals.record(key, Refusal.Kind.NAME_TAKEN, object(wanted), message);
    return new Outcome.Deferred(message);
  }

  private Outcome patch(JobFacts seen, String body) {
    try {
      return send(seen, body);
    } catch (KubernetesClientException e) {
      if (!rejectsTemplate(e)) {
        throw e;
      }
      // Its result, if any, is already on the Node. A new Job is created if the stage is still due.
      delete(seen);
      return new Outcome.Deferred(
          "deleted a Job that cannot be updated, because a webhook changes its pod template");
    }
  }

  private Outcome send(JobFacts seen, String patch) {
    caches
        .jobs()
        .write(() -> api.patch(Ref.job(namespace, seen.name()), PatchType.JSON_MERGE, patch));
    return Outcome.DONE;
  }

  /// No patch of ours touches the immutable pod template, so a webhook did, and always will.
  private static boolean rejectsTemplate(KubernetesClientException e) {
    return e.getStatus() != null
        && e.getStatus().getDetails() != null
        && e.getStatus().getDetails().getCauses().stream()
            .anyMatch(cause -> NullDefaults.text(cause.getField()).startsWith("spec.template"));
  }

  private static String object(Job job) {
    return "Job " + job.getMetadata().getName();
  }
}
