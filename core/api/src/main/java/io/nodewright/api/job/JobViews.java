package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobCondition;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Times;
import io.nodewright.engine.lifecycle.InterruptRun;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Converts the operator's Jobs to the engine's view.
public final class JobViews {

  private static final int NO_ALLOWANCE = -1;

  private JobViews() {}

  /// The view of a Job, without its Pods. Empty if the Job does not identify its NodeWright,
  /// package, stage and node, or if its controller reference and label name different NodeWrights.
  /// The operator ignores such a Job, unless it needs the Job's name for a new Job.
  public static Optional<JobFacts> of(Job stored) {
    ObjectMeta meta = stored.getMetadata();
    JobSpec spec = stored.getSpec();
    PodTemplateSpec template = spec == null ? null : spec.getTemplate();
    PodSpec pod = template == null ? null : template.getSpec();
    if (spec == null || template == null || pod == null) {
      return Optional.empty();
    }
    Optional<OwnerReference> owner = OwnerReferences.nodeWright(meta);
    return key(meta, template, pod)
        .filter(key -> owner.filter(each -> key.nodeWright().equals(each.getName())).isPresent())
        .map(key -> facts(meta, spec, pod, stored.getStatus(), key));
  }

  private static JobFacts facts(
      ObjectMeta meta, JobSpec spec, PodSpec pod, @Nullable JobStatus status, JobKey key) {
    Map<String, String> annotations = NullDefaults.map(meta.getAnnotations());
    return new JobFacts(
        key,
        meta.getName(),
        NullDefaults.text(meta.getUid()),
        OwnerReferences.nodeWright(meta).map(OwnerReference::getUid).orElse(""),
        Times.parse(meta.getCreationTimestamp()).orElse(Instant.EPOCH),
        started(status),
        phase(status),
        Keys.TRUE.equals(annotations.get(Keys.STATE_RECORDED)),
        NullDefaults.flag(spec.getSuspend(), false),
        meta.getDeletionTimestamp() != null,
        spec.getTtlSecondsAfterFinished() != null,
        status == null ? 0 : NullDefaults.number(status.getFailed(), 0),
        RequestedTemplates.read(pod, key.ref().name(), annotations),
        key.stage().isInterrupt()
            ? CoveredPackages.parse(annotations.get(Keys.COVERS), key.ref())
            : Collections.emptySortedSet(),
        allowance(annotations.get(Keys.RESTART_ALLOWANCE)),
        annotations.containsKey(Keys.RESTART_LIMIT_EXCEEDED),
        notes(annotations.get(Keys.TOLD)),
        key.stage().isInterrupt() ? run(annotations, pod) : InterruptRun.NONE,
        List.of());
  }

  /// Reads the interrupt from the last argument of its container.
  private static InterruptRun run(Map<String, String> annotations, PodSpec pod) {
    List<String> arguments =
        NullDefaults.list(pod.getInitContainers()).stream()
            .filter(each -> JobLayout.INTERRUPT_CONTAINER.equals(each.getName()))
            .findFirst()
            .map(Container::getArgs)
            .orElse(List.of());
    return new InterruptRun(
        InterruptArgument.read(arguments.isEmpty() ? null : arguments.getLast()),
        NullDefaults.text(annotations.get(Keys.FAILURE_CAUSE)),
        resourceId(pod));
  }

  private static String resourceId(PodSpec pod) {
    return NullDefaults.list(pod.getInitContainers()).stream()
        .flatMap(container -> NullDefaults.list(container.getEnv()).stream())
        .filter(variable -> JobLayout.RESOURCE_ID.equals(variable.getName()))
        .map(variable -> NullDefaults.text(variable.getValue()))
        .findFirst()
        .orElse("");
  }

  /// Reads the package and stage from the Job's annotation, falling back to the Pod template's
  /// annotation and then to labels. The NodeWright always comes from the [Keys#NAME] label.
  private static Optional<JobKey> key(ObjectMeta meta, PodTemplateSpec template, PodSpec pod) {
    Map<String, String> labels = NullDefaults.map(meta.getLabels());
    String nodeWright = NullDefaults.text(labels.get(Keys.NAME));
    String node =
        pod.getNodeName() == null ? NullDefaults.text(labels.get(Keys.NODE)) : pod.getNodeName();
    if (nodeWright.isEmpty() || node.isEmpty()) {
      return Optional.empty();
    }
    return PackageIdentity.parse(NullDefaults.map(meta.getAnnotations()).get(Keys.PACKAGE))
        .or(() -> identityOf(template.getMetadata()))
        .map(known -> new JobKey(nodeWright, known.ref(), known.stage(), node))
        .or(() -> InspectionJobs.key(meta, nodeWright, node))
        .or(() -> JobLabels.key(labels, nodeWright, node));
  }

  private static Optional<PackageIdentity> identityOf(@Nullable ObjectMeta template) {
    return template == null
        ? Optional.empty()
        : PackageIdentity.parse(NullDefaults.map(template.getAnnotations()).get(Keys.PACKAGE));
  }

  private static JobPhase phase(@Nullable JobStatus status) {
    JobPhase phase = new JobPhase.Unfinished();
    if (status == null) {
      return phase;
    }
    for (JobCondition each : NullDefaults.list(status.getConditions())) {
      if (!"True".equals(each.getStatus())) {
        continue;
      }
      Instant since = Times.parse(each.getLastTransitionTime()).orElse(Instant.EPOCH);
      switch (NullDefaults.text(each.getType())) {
        case "Complete" -> {
          return new JobPhase.Complete(Times.parse(status.getCompletionTime()).orElse(since));
        }
        case "Failed" -> {
          return new JobPhase.Failed(
              NullDefaults.text(each.getReason()), NullDefaults.text(each.getMessage()), since);
        }
        case JobLayout.FAILURE_TARGET -> phase = new JobPhase.Failing(since);
        default -> {}
      }
    }
    return phase;
  }

  private static Instant started(@Nullable JobStatus status) {
    return status == null
        ? Instant.EPOCH
        : Times.parse(status.getStartTime()).orElse(Instant.EPOCH);
  }

  /// Splits the [Keys#TOLD] annotation, which has a line for each problem already reported.
  private static SortedSet<String> notes(@Nullable String text) {
    return text == null ? Collections.emptySortedSet() : new TreeSet<>(text.lines().toList());
  }

  private static int allowance(@Nullable String text) {
    if (text == null) {
      return NO_ALLOWANCE;
    }
    try {
      return Math.max(NO_ALLOWANCE, Integer.parseInt(text));
    } catch (NumberFormatException e) {
      return NO_ALLOWANCE;
    }
  }

  /// Whether the Job has finished, is labeled with this NodeWright's name and has no owner.
  /// Deleting a NodeWright with `--cascade=orphan` leaves such Jobs behind.
  public static boolean finishedOrphan(Job job, String nodeWright) {
    ObjectMeta meta = job.getMetadata();
    return NullDefaults.list(meta.getOwnerReferences()).isEmpty()
        && nodeWright.equals(NullDefaults.map(meta.getLabels()).get(Keys.NAME))
        && job.getStatus() != null
        && NullDefaults.list(job.getStatus().getConditions()).stream()
            .anyMatch(
                each ->
                    List.of("Complete", "Failed").contains(each.getType())
                        && "True".equals(each.getStatus()));
  }
}
