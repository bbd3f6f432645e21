package io.nodewright.operator.metrics;

import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.lifecycle.NodeState;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.PolicyView;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.engine.status.PublishedStatus.CompartmentStatus;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.engine.status.Verdict.Severity;
import io.nodewright.engine.status.Verdicts;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The metric samples of one NodeWright, computed lazily from the result of a reconcile.
final class MetricSamples {

  /// The `policy_name` label value of a NodeWright without a DeploymentPolicy.
  private static final String NO_POLICY = "legacy";

  private final NodeWrightView subject;
  private final @Nullable PolicyView policy;
  private final PublishedStatus status;
  private final List<Verdict> waits;
  private final List<DriftFinding> drift;
  private @Nullable List<Sample> counted;

  /// @param policy the NodeWright's DeploymentPolicy; null if it has none or it is missing
  /// @param status the status that the reconcile computed, which may differ from the stored one
  MetricSamples(
      NodeWrightView subject,
      @Nullable PolicyView policy,
      PublishedStatus status,
      List<Verdict> waits,
      List<DriftFinding> drift) {
    this.drift = drift;
    this.waits = waits;
    this.subject = subject;
    this.policy = policy;
    this.status = status;
  }

  /// Whether the samples were computed from these objects. They are immutable, so `==` is enough.
  @SuppressWarnings("ReferenceEquality")
  boolean computedFrom(
      NodeWrightView otherSubject,
      @Nullable PolicyView otherPolicy,
      PublishedStatus other,
      List<DriftFinding> otherDrift) {
    return subject == otherSubject
        && policy == otherPolicy
        && status == other
        && drift == otherDrift;
  }

  /// Computes the samples on the first call, and caches them.
  synchronized List<Sample> samples() {
    List<Sample> known = counted;
    if (known == null) {
      known = count();
      counted = known;
    }
    return known;
  }

  private List<Sample> count() {
    List<Sample> samples = new ArrayList<>();
    for (Status each : Status.values()) {
      samples.add(sample(MetricFamily.STATUS, each == status.status() ? 1 : 0, each.word()));
    }
    EnumCounter<Status> nodes = new EnumCounter<>(Status.class);
    status.nodeStatus().values().forEach(nodes::add);
    nodes
        .counts()
        .forEach(
            (each, count) -> samples.add(sample(MetricFamily.NODE_STATUS, count, each.word())));
    samples.add(sample(MetricFamily.NODE_TARGET, status.nodeStatus().size()));
    Map<Reason, Integer> waiting = new EnumMap<>(Reason.class);
    Verdicts.perNode(waits, Severity.ROUTINE)
        .forEach(wait -> waiting.merge(wait.reason(), 1, Integer::sum));
    waiting.forEach(
        (reason, count) ->
            samples.add(
                sample(
                    MetricFamily.WAITING,
                    count,
                    reason.word(),
                    reason.severity().name().toLowerCase(Locale.ROOT))));
    samples.add(sample(MetricFamily.REVISION, (double) status.rollout().revision()));
    for (String type :
        List.of(
            RolloutStatus.AWAITING_APPROVAL, RolloutStatus.STOPPED, RolloutStatus.ROLLED_BACK)) {
      samples.add(
          sample(MetricFamily.CONDITION, status.trueCondition(type).isPresent() ? 1 : 0, type));
    }
    packages().forEach((ref, package_) -> samples.addAll(package_.samples(ref)));
    status.compartments().forEach((name, each) -> samples.addAll(compartment(name, each)));
    DriftSeries.of(drift)
        .forEach(
            (key, value) ->
                samples.add(
                    sample(key.family(), value.doubleValue(), key.packageName(), key.state())));
    return List.copyOf(samples);
  }

  /// Packages that have state on some node, plus those that the spec installs. An uninstalled
  /// package disappears once no node has state for it.
  private Map<PackageRef, PackageCounts> packages() {
    Map<PackageRef, PackageCounts> found =
        new HashMap<>(); // sorted only at the end, for faster lookups
    for (NodeState.Known node : status.nodeState().values()) {
      for (PackageRecord each : node.entries().values()) {
        found.computeIfAbsent(each.ref(), _ -> new PackageCounts()).add(each);
      }
    }
    if (!subject.deleting()) {
      for (PackageSpec each : subject.spec().packages().values()) {
        if (!each.uninstallApply()) {
          found.computeIfAbsent(each.ref(), _ -> new PackageCounts());
        }
      }
    }
    return new TreeMap<>(found);
  }

  /// One package's counts by state and stage, over the nodes that have state for it.
  private final class PackageCounts {
    private final EnumCounter<StageState> states = new EnumCounter<>(StageState.class);
    private final EnumCounter<Stage> stages = new EnumCounter<>(Stage.class);
    private int restarts;

    void add(PackageRecord record) {
      states.add(record.state());
      stages.add(record.stage());
      restarts += record.restarts();
    }

    List<Sample> samples(PackageRef ref) {
      String name = ref.name();
      String version = ref.version();
      List<Sample> samples = new ArrayList<>();
      states
          .counts()
          .forEach(
              (each, count) ->
                  samples.add(
                      sample(MetricFamily.PACKAGE_STATE, count, name, version, each.word())));
      stages
          .counts()
          .forEach(
              (each, count) ->
                  samples.add(
                      sample(MetricFamily.PACKAGE_STAGE, count, name, version, each.word())));
      samples.add(sample(MetricFamily.PACKAGE_RESTARTS, restarts, name, version));
      return samples;
    }
  }

  private List<Sample> compartment(String name, CompartmentStatus now) {
    String named = subject.spec().deploymentPolicy();
    String[] labels = {named.isEmpty() ? NO_POLICY : named, name, strategy(name)};
    return List.of(
        sample(MetricFamily.MATCHED, now.matched(), labels),
        sample(MetricFamily.CEILING, now.ceiling(), labels),
        sample(MetricFamily.IN_PROGRESS, now.inProgress(), labels),
        sample(MetricFamily.COMPLETED, now.completed(), labels),
        sample(MetricFamily.PROGRESS, now.progressPercent(), labels),
        sample(MetricFamily.CURRENT_BATCH, now.batch().currentBatch(), labels),
        sample(MetricFamily.CONSECUTIVE_FAILURES, now.batch().consecutiveFailures(), labels),
        sample(MetricFamily.SHOULD_STOP, now.batch().shouldStop() ? 1 : 0, labels));
  }

  /// The value of the `strategy` label; `unknown` if there is no strategy or the policy is missing.
  private String strategy(String compartment) {
    if (subject.spec().deploymentPolicy().isEmpty()) {
      return "fixed";
    }
    PolicyView known = policy;
    if (known == null) {
      return "unknown";
    }
    if (compartment.equals(CompartmentSpec.DEFAULT)) {
      return strategyLabel(known.defaults().strategy());
    }
    return known.compartments().stream()
        .filter(each -> each.name().equals(compartment))
        .findFirst()
        .map(each -> strategyLabel(each.strategy()))
        .orElse("unknown");
  }

  private static String strategyLabel(Strategy strategy) {
    return switch (strategy) {
      case Strategy.Fixed _ -> "fixed";
      case Strategy.Linear _ -> "linear";
      case Strategy.Exponential _ -> "exponential";
      case Strategy.None _ -> "unknown";
    };
  }

  private Sample sample(MetricFamily family, double value, String... labels) {
    List<String> all = new ArrayList<>(labels.length + 1);
    all.add(subject.name());
    all.addAll(List.of(labels));
    return new Sample(family, all, value);
  }
}
