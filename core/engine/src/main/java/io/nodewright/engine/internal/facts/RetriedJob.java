package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.JobRetry;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A stage or inspection whose Jobs keep ending without a result.
public record RetriedJob(JobKey key, JobRetry retry) {
  /// The key of the stored [JobRetry].
  public static String id(JobKey key) {
    return key.ref().key() + " " + key.word();
  }

  /// The stored retries whose work is still due, unless the spec has been edited since.
  public static List<RetriedJob> of(NodeContext node) {
    return node.rollout().retries().isEmpty()
        ? List.of()
        : of(node, node.rollout().retries(), node.entries()).stream()
            .filter(each -> each.retry().generation() == node.context().view().generation())
            .toList();
  }

  /// Those of `retries` whose work is still due with these package records.
  public static List<RetriedJob> of(
      NodeContext node, Map<String, JobRetry> retries, Map<PackageRef, PackageRecord> entries) {
    Stream<JobKey> stages =
        entries.values().stream()
            .filter(entry -> entry.state() != StageState.COMPLETE)
            .map(
                entry ->
                    new JobKey(node.context().name(), entry.ref(), entry.stage(), node.name()));
    List<RetriedJob> ofStages = find(stages, retries);
    if (ofStages.size() == retries.size()) {
      return ofStages;
    }
    Stream<JobKey> inspections = PendingInspections.all(node).stream().map(PendingInspection::key);
    return Stream.concat(ofStages.stream(), find(inspections, retries).stream()).toList();
  }

  private static List<RetriedJob> find(Stream<JobKey> keys, Map<String, JobRetry> retries) {
    return keys.flatMap(
            key -> Stream.ofNullable(retries.get(id(key))).map(retry -> new RetriedJob(key, retry)))
        .toList();
  }

  public Verdict waitReason() {
    String what = (key.inspects() ? "inspection " : "stage ") + key.word();
    return retry.rejected()
        ? new KubeletRejection(retry.reason(), retry.message(), retry.last())
            .waitReason(key, what, retry.since())
        : new Verdict(
            key.node(),
            key.ref().name(),
            Verdict.Reason.JOB_BACK_OFF,
            "the Job of %s keeps disappearing, or cannot be created".formatted(what),
            new Since.At(retry.since()),
            "check whether the operator keeps restarting or logs failed requests, and whether another controller deletes its Jobs or shortens their TTL");
  }
}
