package io.nodewright.operator.metrics;

import io.nodewright.engine.Decision;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.revision.NodeRun;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Histograms of how long drains, stages and reboots take. A duration is observed in the reconcile
/// that writes the operation's result to the Node.
final class DurationMetrics implements MultiCollector {
  private static final double[] BUCKETS = {5, 15, 30, 60, 120, 300, 600, 1200, 1800, 3600, 14_400};

  /// The size limit of `observed`. It exceeds the number of writes that can await a retry at once.
  private static final int MAX_REMEMBERED = 4096;

  private final Histogram drains = histogram("drain", "Duration of node drains.");
  private final Histogram stages =
      histogram(
          "stage", "Duration of successful stages, including retries.", "package_name", "stage");
  private final Histogram reboots = histogram("reboot", "Duration of successful reboots.");
  private final Predicate<String> exists;

  /// The Jobs and drains that were recently observed. Prevents counting one twice when a write
  /// fails and the next reconcile repeats it.
  private final SequencedSet<String> observed = new LinkedHashSet<>();

  /// @param exists whether a NodeWright of that name exists
  DurationMetrics(Predicate<String> exists) {
    this.exists = exists;
  }

  private static Histogram histogram(String subject, String help, String... labels) {
    return Histogram.builder()
        .name("nodewright_" + subject + "_duration_seconds")
        .help(help)
        .labelNames(
            Stream.concat(Stream.of("nodewright_name"), Stream.of(labels)).toArray(String[]::new))
        .classicOnly()
        .classicUpperBounds(BUCKETS)
        .withoutExemplars()
        .build();
  }

  synchronized void decided(FleetSnapshot seen, Decision decision) {
    for (NodeActions node : decision.nodes()) {
      seen.jobsOn(node.node()).stream()
          .filter(
              job -> job.awaitsProcessing() && job.key().nodeWright().equals(decision.nodeWright()))
          .forEach(this::observeJob);
      for (Action action : node.actions()) {
        if (action instanceof Action.PatchNode patch) {
          observeDrain(patch);
        }
      }
    }
  }

  private void observeJob(JobFacts job) {
    JobKey key = job.key();
    if (job.phase() instanceof JobPhase.Complete(Instant end)
        && !key.inspects()
        && isNew(job.uid())) {
      Instant start = Collections.max(List.of(job.created(), job.activeSince()));
      double seconds = (double) Math.max(0, Duration.between(start, end).toSeconds());
      if (job.run().reboots()) {
        reboots.labelValues(key.nodeWright()).observe(seconds);
      } else {
        stages.labelValues(key.nodeWright(), key.ref().name(), key.word()).observe(seconds);
      }
    }
  }

  private void observeDrain(Action.PatchNode patch) {
    NodeRecord stored = patch.seen().record(patch.nodeWright());
    NodeRun before = stored.rollout().value().history().last();
    for (NodeEdit edit : patch.edits()) {
      if (edit instanceof NodeEdit.PutRolloutRecord(var next)) {
        Duration took = next.history().last().drain().minus(before.drain());
        if (took.isPositive()
            && isNew(patch.seen().uid() + patch.nodeWright() + stored.drainStartText())) {
          drains.labelValues(patch.nodeWright()).observe((double) took.toSeconds());
        }
      }
    }
  }

  private boolean isNew(String key) {
    if (observed.size() > MAX_REMEMBERED) {
      observed.removeFirst();
    }
    return observed.add(key);
  }

  @Override
  public MetricSnapshots collect() {
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    for (Histogram each : List.of(drains, stages, reboots)) {
      each.removeIf(labels -> !exists.test(labels.getFirst()));
      all.metricSnapshot(each.collect());
    }
    return all.build();
  }
}
