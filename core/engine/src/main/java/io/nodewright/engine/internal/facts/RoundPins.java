package io.nodewright.engine.internal.facts;

import io.nodewright.engine.inspection.InspectionResult;
import io.nodewright.engine.inspection.UpdateReport;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.Approval;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds the pin that limits a node to what the first node of its round or rollout installed. A pin
/// is the package's own text. Each node that uses one stores a copy, so that it outlives the first.
public final class RoundPins {
  private static final String ROLLOUT = "rollout-";

  private final Scope scope;
  private final Map<String, Optional<String>> found = new TreeMap<>();

  public RoundPins(Scope scope) {
    this.scope = scope;
  }

  static String id(Instant round) {
    return "round-" + round.getEpochSecond();
  }

  public static boolean isOfRollout(String id) {
    return id.startsWith(ROLLOUT);
  }

  /// The round or rollout in which the package installs its updates. There is none without repairs,
  /// because nothing would then install what a pin leaves out.
  public Optional<String> id(NodeContext node, PackageSpec spec) {
    if (!spec.inspection().repairs() || onlyReboots(node, spec)) {
      return Optional.empty();
    }
    if (RoutineRepairs.cause(node, spec).present()) {
      return Optional.of(
          id(
              spec.inspection().repairDue()
                  ? scope.repairRound()
                  : node.inspections(spec).repairs().round()));
    }
    return node.context().revision().complete()
        ? Optional.empty()
        : Optional.of(ROLLOUT + InspectionResult.hash(Inspection.NEEDS_INTERRUPT, spec));
  }

  /// The pin for the package's next Job; empty if the node may install anything.
  public Optional<String> of(NodeContext node, PackageSpec spec) {
    Optional<String> nothing = Optional.of(UpdateReport.NOTHING);
    return onlyReboots(node, spec)
        ? nothing
        : id(node, spec)
            .flatMap(id -> found.computeIfAbsent(spec.ref().key() + id, _ -> find(spec, id)))
            .or(() -> nothing.filter(_ -> lacksCanary(node, spec)));
  }

  /// Whether the node must leave its updates to a later round. A new or reset node would otherwise
  /// get those of a round that is held. And a rollout's approval outlives its canary, unlike its
  /// pin.
  private static boolean lacksCanary(NodeContext node, PackageSpec spec) {
    if (!spec.inspection().repairs()
        || RoutineRepairs.cause(node, spec).present()
        || node.inspections(spec).latest(Inspection.NEEDS_INTERRUPT).updates().pin().isEmpty()) {
      return false;
    }
    NodeWrightView view = node.context().view();
    CurrentRevision revision = node.context().revision();
    return revision.complete()
        ? Stream.of(RolloutStatus.AWAITING_APPROVAL, RolloutStatus.STOPPED)
            .anyMatch(type -> view.status().trueCondition(type).isPresent())
        : Approval.parse(view.annotations().approved())
            .filter(each -> each.sequence() == revision.state().sequence())
            .isPresent();
  }

  /// A node withdraws a pin by storing the one that allows nothing.
  private Optional<String> find(PackageSpec spec, String id) {
    return scope.nodes().values().stream()
        .filter(node -> !node.ignored())
        .flatMap(node -> Stream.ofNullable(node.inspections(spec).pins().get(id)))
        .min(Comparator.comparing(pin -> !pin.equals(UpdateReport.NOTHING)));
  }

  private static boolean onlyReboots(NodeContext node, PackageSpec spec) {
    UpdateReport cause = RoutineRepairs.cause(node, spec);
    return cause.present() && !cause.has(UpdateReport.Kind.PENDING);
  }
}
