package io.nodewright.api.resource;

import io.nodewright.api.v1alpha1.BatchStatus;
import io.nodewright.api.v1alpha1.CompartmentStatus;
import io.nodewright.api.v1alpha1.NodeWrightStatus;
import io.nodewright.api.v1alpha1.NodeWrightStatusBuilder;
import io.nodewright.api.v1alpha1.PackageStatus;
import io.nodewright.api.v1alpha1.RevisionStatus;
import io.nodewright.api.v1alpha1.WaitStatus;
import io.nodewright.api.value.Times;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.rollout.BatchState;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.WaitSummary;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/// Converts a NodeWright's status between its stored form and the engine's.
public final class Statuses {

  private static final JsonMapper JSON = new JsonMapper();

  /// The status that CRD defaulting produces when none was written.
  private static final NodeWrightStatus DEFAULTED =
      NodeWrightStatusBuilder.builder()
          .observedGeneration(0L)
          .nodesInProgress(0)
          .completeNodes("0/0")
          .packageList("")
          .build();

  private Statuses() {}

  /// Decodes a stored status; an absent one is [PublishedStatus#NONE]. Entries with unrecognized
  /// values are skipped, and all others are kept.
  public static PublishedStatus read(@Nullable NodeWrightStatus stored) {
    return stored == null || stored.equals(DEFAULTED)
        ? PublishedStatus.NONE
        : new StatusReader(stored).read();
  }

  /// Encodes a status for storage. Empty collections and zero values are omitted, unless the schema
  /// requires or defaults them.
  public static NodeWrightStatus write(PublishedStatus status) {
    return new NodeWrightStatus(
        status.status().word(),
        status.observedGeneration() == 0 ? null : status.observedGeneration(),
        mapped(status.nodeStatus(), Status::word),
        mapped(status.nodeState(), Statuses::write),
        status.nodesInProgress(),
        status.completeNodes(),
        status.packageList(),
        status.conditions().isEmpty()
            ? null
            : status.conditions().stream().map(Conditions::write).toList(),
        mapped(status.nodePriority(), Times::text),
        nonZero(status.nodeOrderOffset()),
        mapped(status.nodeOrder(), order -> order),
        mapped(status.nodeBootIds(), id -> id),
        mapped(status.configUpdates(), keys -> keys),
        mapped(status.compartments(), Statuses::write),
        status.waits().isEmpty() ? null : status.waits().stream().map(Statuses::write).toList(),
        write(status.rollout()));
  }

  private static @Nullable RevisionStatus write(RolloutStatus rollout) {
    return rollout.equals(RolloutStatus.NONE)
        ? null
        : new RevisionStatus(
            rollout.revision(),
            rollout.revisionId(),
            rollout.pendingApproval().isEmpty() ? null : rollout.pendingApproval());
  }

  /// Whether two statuses are equal once stored. In-memory timestamps have fractional seconds,
  /// which storage drops.
  public static boolean storedAlike(PublishedStatus one, PublishedStatus other) {
    // Compare the counts first: they usually differ in a rollout, and converting a status is slow.
    return one.completeNodes().equals(other.completeNodes())
        && (one.equals(other) || write(one).equals(write(other)));
  }

  /// The status as JSON in a fixed order, so that equal statuses give equal text.
  public static String json(PublishedStatus status) {
    return JSON.writeValueAsString(write(status));
  }

  private static Map<String, PackageStatus> write(NodeState.Known state) {
    Map<String, PackageStatus> packages = new LinkedHashMap<>();
    state.entries().forEach((ref, entry) -> packages.put(ref.key(), write(entry)));
    return packages;
  }

  private static PackageStatus write(PackageRecord entry) {
    return new PackageStatus(
        entry.ref().name(),
        entry.ref().version(),
        entry.image(),
        entry.containerSha().isEmpty() ? null : entry.containerSha(),
        entry.stage().word(),
        entry.state().word(),
        nonZero(entry.restarts()),
        onlyTrue(entry.interruptPending()));
  }

  private static CompartmentStatus write(PublishedStatus.CompartmentStatus compartment) {
    return new CompartmentStatus(
        compartment.matched(),
        compartment.ceiling(),
        compartment.inProgress(),
        compartment.completed(),
        compartment.progressPercent(),
        compartment.batch().equals(BatchState.NONE) ? null : write(compartment.batch()));
  }

  private static BatchStatus write(BatchState batch) {
    return new BatchStatus(
        nonZero(batch.currentBatch()),
        nonZero(batch.consecutiveFailures()),
        nonZero(batch.completedNodes()),
        nonZero(batch.failedNodes()),
        onlyTrue(batch.shouldStop()),
        nonZero(batch.lastBatchSize()),
        onlyTrue(batch.lastBatchFailed()),
        batch.currentBatchNodes().isEmpty() ? null : List.copyOf(batch.currentBatchNodes()));
  }

  private static WaitStatus write(WaitSummary wait) {
    Verdict first = wait.first();
    return new WaitStatus(
        first.reason().word(),
        first.node(),
        first.packageName().isEmpty() ? null : first.packageName(),
        first.since() instanceof Since.At(var time) ? Times.text(time) : null,
        first.message(),
        first.remedy().isEmpty() ? null : first.remedy(),
        wait.nodeCount());
  }

  private static <V, W> @Nullable Map<String, W> mapped(
      SortedMap<String, V> values, Function<V, W> each) {
    if (values.isEmpty()) {
      return null;
    }
    Map<String, W> mapped = new LinkedHashMap<>();
    values.forEach((key, value) -> mapped.put(key, each.apply(value)));
    return mapped;
  }

  private static @Nullable Integer nonZero(int number) {
    return number == 0 ? null : number;
  }

  private static @Nullable Boolean onlyTrue(boolean flag) {
    return flag ? true : null;
  }
}
