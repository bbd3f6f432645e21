package io.nodewright.simulation.run;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.job.JobViews;
import io.nodewright.api.node.RolloutAnnotation;
import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.NodeInspections;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.snapshot.RolloutRecord;
import io.nodewright.simulation.invariant.ClusterState;
import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.operator.WriteFaultPlan;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Invariant `V-quiet`: in a settled cluster, the operator writes nothing except for scheduled
/// rechecks. Each of those creates a Job, stores its result and deletes the Job.
final class QuietPeriod {

  private static final Duration LENGTH = Duration.ofMinutes(25);
  private static final int RECHECK_INTERVALS = 3;

  /// A recheck writes the Node's metadata, creates a Job, stores the result and deletes the Job.
  private static final int WRITES_PER_RECHECK = 4;

  private final ApiServer server;
  private final ClusterState state;
  private final WriteFaultPlan plan;
  private final long writesBefore;
  private final List<Duration> intervals = new ArrayList<>();
  private final Map<String, Integer> rechecks = new TreeMap<>();

  /// The UIDs of the recheck Jobs that the operator has created or deleted.
  private final Set<String> jobs = new HashSet<>();

  private String unexpected = "";
  private long eventsBefore;

  /// Starts the period now.
  QuietPeriod(ApiServer server, ClusterState state, WriteFaultPlan plan) {
    this.server = server;
    this.plan = plan;
    this.state = state;
    this.writesBefore = plan.writes();
    state.nodeWrights().values().stream()
        .flatMap(view -> view.spec().packages().values().stream())
        .map(spec -> spec.inspection().recheckEvery())
        .filter(Duration::isPositive)
        .forEach(intervals::add);
    server.observe(this::changed);
  }

  Duration length() {
    return intervals.isEmpty()
        ? LENGTH
        : Collections.min(intervals).multipliedBy(RECHECK_INTERVALS);
  }

  /// Describes what the operator should not have written so far.
  Optional<String> violation() {
    if (!unexpected.isEmpty()) {
      return Optional.of(unexpected);
    }
    long excess =
        plan.writes() - writesBefore - (long) WRITES_PER_RECHECK * (jobs.size() + starting());
    if (excess > 0) {
      return Optional.of("%d writes more than %d rechecks need".formatted(excess, jobs.size()));
    }
    return Optional.empty();
  }

  /// Allows for one recheck that has made its first write, but has no Job yet when the period ends.
  private int starting() {
    return intervals.isEmpty() ? 0 : 1;
  }

  void countEventsFromNow() {
    eventsBefore = events();
  }

  long newEvents() {
    return events() - eventsBefore;
  }

  private void changed(Change<?> change) {
    if (!ClientNames.isOperator(change.who())) {
      return;
    }
    if (intervals.isEmpty() || !ofRecheck(change)) {
      unexpected = "%s writes %s %s".formatted(change.who(), change.kind().name(), change.name());
    } else if (change.object() instanceof Job job) {
      jobs.add(job.getMetadata().getUid());
      if (change.before() == null
          && rechecks.merge(change.name(), 1, Integer::sum) > allowedRuns(job)) {
        unexpected = change.name() + " runs more than once per interval";
      }
    }
  }

  private long allowedRuns(Job job) {
    JobKey key = JobViews.of(job).orElseThrow().key();
    return Optional.ofNullable(state.nodeWrights().get(key.nodeWright()))
        .map(view -> view.spec().packages().get(key.ref().name()))
        .map(spec -> spec.inspection().recheckEvery())
        .filter(Duration::isPositive)
        .map(every -> Math.ceilDiv(length().toSeconds(), every.toSeconds()) + 1)
        .orElse(0L);
  }

  private static boolean ofRecheck(Change<?> change) {
    Map<String, String> labels = NullDefaults.map(change.object().getMetadata().getLabels());
    if (change.before() instanceof Node before && change.after() instanceof Node after) {
      return withoutRecheckDetails(before).equals(withoutRecheckDetails(after));
    }
    return Inspection.RECHECK.word().equals(labels.get(Keys.STAGE))
        || labels.containsKey(Keys.NODE_METADATA);
  }

  private static List<Object> withoutRecheckDetails(Node node) {
    Map<String, String> annotations = new HashMap<>(node.getMetadata().getAnnotations());
    annotations.replaceAll(
        (key, text) ->
            key.startsWith(Keys.rollout(""))
                ? withoutRecheckDetails(RolloutAnnotation.read(text))
                : text);
    return List.of(annotations, node.getMetadata().getLabels(), node.getSpec(), node.getStatus());
  }

  /// The record without the fields that a recheck of an unchanged host may update: its latest
  /// result, the repair count, and the pin of a finished rollout.
  private static String withoutRecheckDetails(RolloutRecord record) {
    var packages = new TreeMap<>(record.inspections().packages());
    packages.replaceAll(
        (_, stored) ->
            stored.toBuilder()
                .pins(roundPins(stored))
                .build()
                .with(stored.repairs().cleared())
                .with(
                    Inspection.RECHECK,
                    new InspectionResult(
                        "",
                        stored.latest(Inspection.RECHECK).outcome(),
                        Instant.EPOCH,
                        Instant.EPOCH,
                        "")));
    return RolloutAnnotation.write(record.withInspections(new NodeInspections(packages)));
  }

  private static SortedMap<String, String> roundPins(PackageInspections stored) {
    SortedMap<String, String> pins = new TreeMap<>(stored.pins());
    pins.keySet().removeIf(id -> id.startsWith("rollout-"));
    return pins;
  }

  private long events() {
    return server.events().counts().values().stream().mapToInt(each -> each).sum();
  }
}
