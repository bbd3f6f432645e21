package io.nodewright.simulation.run;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.node.RolloutAnnotation;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.engine.inspection.NodeInspections;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.simulation.invariant.ClusterState;
import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.operator.WriteFaultPlan;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Invariant `V-quiet`: in a settled cluster, the operator writes nothing except for scheduled
/// rechecks. Each of those creates a Job, stores its result and deletes the Job.
final class QuietPeriod {

  private static final Duration LENGTH = Duration.ofMinutes(25);
  private static final int RECHECK_INTERVALS = 3;

  private final ApiServer server;
  private final WriteFaultPlan plan;
  private final long writesBefore;
  private final long eventsBefore;
  private final List<Duration> intervals = new ArrayList<>();
  private final Map<String, Integer> rechecks = new TreeMap<>();
  private String unexpected = "";

  /// Starts the period now.
  QuietPeriod(ApiServer server, ClusterState state, WriteFaultPlan plan) {
    this.server = server;
    this.plan = plan;
    this.writesBefore = plan.writes();
    this.eventsBefore = events();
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
    if (intervals.isEmpty() && plan.writes() > writesBefore) {
      return Optional.of("%d writes that change nothing".formatted(plan.writes() - writesBefore));
    }
    return Optional.empty();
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
    } else if (change.before() == null
        && rechecks.merge(change.name(), 1, Integer::sum) > RECHECK_INTERVALS + 1) {
      unexpected = change.name() + " runs more than once per interval";
    }
  }

  private static boolean ofRecheck(Change<?> change) {
    Map<String, String> labels = NullDefaults.map(change.object().getMetadata().getLabels());
    if (change.before() instanceof Node before && change.after() instanceof Node after) {
      return withoutInspections(before).equals(withoutInspections(after));
    }
    return Inspection.RECHECK.word().equals(labels.get(Keys.STAGE))
        || labels.containsKey(Keys.NODE_METADATA);
  }

  private static List<Object> withoutInspections(Node node) {
    Map<String, String> annotations = new HashMap<>(node.getMetadata().getAnnotations());
    annotations.replaceAll(
        (key, text) ->
            key.startsWith(Keys.rollout(""))
                ? RolloutAnnotation.write(
                    RolloutAnnotation.read(text).withInspections(NodeInspections.NONE))
                : text);
    return List.of(annotations, node.getMetadata().getLabels(), node.getSpec(), node.getStatus());
  }

  private long events() {
    return server.events().counts().values().stream().mapToInt(each -> each).sum();
  }
}
