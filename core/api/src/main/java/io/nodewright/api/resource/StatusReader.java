package io.nodewright.api.resource;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.BatchStatus;
import io.nodewright.api.v1alpha1.CompartmentStatus;
import io.nodewright.api.v1alpha1.NodeWrightStatus;
import io.nodewright.api.v1alpha1.PackageStatus;
import io.nodewright.api.v1alpha1.RevisionStatus;
import io.nodewright.api.v1alpha1.WaitStatus;
import io.nodewright.api.value.Times;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.rollout.BatchState;
import io.nodewright.engine.status.Condition;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.WaitSummary;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Converts a NodeWright's stored status to the engine's form.
final class StatusReader {

  private final NodeWrightStatus stored;

  StatusReader(NodeWrightStatus stored) {
    this.stored = stored;
  }

  PublishedStatus read() {
    List<WaitStatus> waits = stored.waits();
    List<Condition> conditions =
        NullDefaults.list(stored.conditions()).stream().map(Conditions::read).toList();
    return read(
        conditions,
        waits == null
            ? WaitSummary.fromOlderStatus(conditions)
            : waits.stream().flatMap(each -> summary(each).stream()).toList());
  }

  /// Empty if the wait's start time is invalid, or if this release does not know its reason.
  private static Optional<WaitSummary> summary(WaitStatus stored) {
    Optional<Since> since = Times.parse(stored.since()).map(Since.At::new);
    return Verdict.Reason.of(NullDefaults.text(stored.reason()))
        .filter(_ -> since.isPresent())
        .map(
            reason ->
                new Verdict(
                    NullDefaults.text(stored.node()),
                    NullDefaults.text(stored.packageName()),
                    reason,
                    NullDefaults.text(stored.message()),
                    since.orElseThrow(),
                    NullDefaults.text(stored.remedy())))
        .map(
            first ->
                new WaitSummary(first, Math.max(1, NullDefaults.number(stored.nodeCount(), 1))));
  }

  private PublishedStatus read(List<Condition> conditions, List<WaitSummary> waits) {
    return new PublishedStatus(
        Status.of(NullDefaults.text(stored.status())).orElse(Status.UNKNOWN),
        true,
        stored.observedGeneration() == null ? 0 : stored.observedGeneration(),
        readable(stored.nodeStatus(), Status::of),
        readable(stored.nodeState(), StatusReader::nodeState),
        NullDefaults.number(stored.nodesInProgress(), 0),
        stored.completeNodes() == null ? "0/0" : stored.completeNodes(),
        NullDefaults.text(stored.packageList()),
        conditions,
        readable(stored.nodePriority(), Times::parse),
        NullDefaults.number(stored.nodeOrderOffset(), 0),
        readable(stored.nodeOrder(), Optional::of),
        readable(stored.nodeBootIds(), Optional::of),
        readable(stored.configUpdates(), Optional::of),
        readable(stored.compartmentStatuses(), StatusReader::compartment),
        waits,
        rollout(stored.rollout()));
  }

  private static RolloutStatus rollout(@Nullable RevisionStatus stored) {
    return stored == null
        ? RolloutStatus.NONE
        : new RolloutStatus(
            Objects.requireNonNullElse(stored.revision(), 0L),
            NullDefaults.text(stored.revisionID()),
            NullDefaults.text(stored.pendingApproval()));
  }

  private static Optional<NodeState.Known> nodeState(Map<String, PackageStatus> packages) {
    SortedMap<PackageRef, PackageRecord> entries = new TreeMap<>();
    packages.values().stream()
        .map(StatusReader::entry)
        .flatMap(Optional::stream)
        .forEach(entry -> entries.put(entry.ref(), entry));
    return Optional.of(new NodeState.Known(entries));
  }

  private static Optional<PackageRecord> entry(PackageStatus stored) {
    Optional<Stage> stage = Stage.of(NullDefaults.text(stored.stage()));
    Optional<StageState> state = StageState.of(NullDefaults.text(stored.state()));
    String name = NullDefaults.text(stored.name());
    String version = NullDefaults.text(stored.version());
    if (stage.isEmpty() || state.isEmpty() || name.isBlank() || version.isBlank()) {
      return Optional.empty();
    }
    return Optional.of(
        new PackageRecord(
            new PackageRef(name, version),
            NullDefaults.text(stored.image()),
            NullDefaults.text(stored.containerSHA()),
            stage.get(),
            state.get(),
            NullDefaults.number(stored.restarts(), 0),
            NullDefaults.flag(stored.interruptPending(), false),
            0,
            Collections.emptySortedMap()));
  }

  private static Optional<PublishedStatus.CompartmentStatus> compartment(CompartmentStatus stored) {
    return Optional.of(
        new PublishedStatus.CompartmentStatus(
            NullDefaults.number(stored.matched(), 0),
            NullDefaults.number(stored.ceiling(), 0),
            NullDefaults.number(stored.inProgress(), 0),
            NullDefaults.number(stored.completed(), 0),
            NullDefaults.number(stored.progressPercent(), 0),
            batch(stored.batchState())));
  }

  private static BatchState batch(@Nullable BatchStatus stored) {
    if (stored == null) {
      return BatchState.NONE;
    }
    return new BatchState(
        NullDefaults.number(stored.currentBatch(), 0),
        NullDefaults.number(stored.consecutiveFailures(), 0),
        NullDefaults.number(stored.completedNodes(), 0),
        NullDefaults.number(stored.failedNodes(), 0),
        NullDefaults.number(stored.lastBatchSize(), 0),
        NullDefaults.flag(stored.lastBatchFailed(), false),
        NullDefaults.flag(stored.shouldStop(), false),
        new TreeSet<>(NullDefaults.list(stored.currentBatchNodes())));
  }

  private static <V, W> SortedMap<String, W> readable(
      @Nullable Map<String, V> stored, Function<V, Optional<W>> each) {
    SortedMap<String, W> read = new TreeMap<>();
    NullDefaults.map(stored)
        .forEach(
            (key, value) -> {
              if (value != null) {
                each.apply(value).ifPresent(known -> read.put(key, known));
              }
            });
    return read;
  }
}
