package io.nodewright.engine.internal.facts;

import io.nodewright.engine.drain.DrainStart;
import io.nodewright.engine.inspection.PackageInspections;
import io.nodewright.engine.inspection.Repairs;
import io.nodewright.engine.inspection.UpdateReport;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageSpec;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Assigns routine repairs to rounds. A round either installs what its first node installed, or
/// only reboots, and takes each node once. So no canary stands for a change that it has not had.
public final class UpdateRounds {

  /// What a node's repair does. The first kind that any node has decides the round.
  public enum Work {
    /// Updates for a node that fails its health checks. They may replace what the round installs.
    CORRECTION,
    LIVE_UPDATES,
    DRAINED_UPDATES,
    REBOOT,
    /// The updates are installed, so a drain that hangs holds no round.
    FINISHING,
    NONE;

    public boolean live() {
      return this == CORRECTION || this == LIVE_UPDATES;
    }
  }

  private final Instant latest;
  private Instant lastActive;
  private Instant lastCheck = Instant.EPOCH;
  private boolean latestInstalls;
  private boolean latestPinned;
  private boolean latestWithdrawn;
  private String next = "";
  private Work leading = Work.NONE;
  private Instant round = Instant.EPOCH;

  public UpdateRounds(Collection<NodeContext> nodes) {
    latest =
        nodes.stream()
            .flatMap(RepairRound::joined)
            .max(Comparator.naturalOrder())
            .orElse(Instant.EPOCH);
    lastActive = latest;
    nodes.forEach(node -> node.packages().values().forEach(spec -> observe(node, spec)));
    List<NodeContext> due =
        nodes.stream().filter(node -> work(node) != Work.NONE && mayProceed(node)).toList();
    List<NodeContext> moving = due.stream().filter(node -> !stuck(node)).toList();
    for (NodeContext node : moving.isEmpty() ? due : moving) {
      Work work = work(node);
      if (work.compareTo(leading) <= 0) {
        Instant own = roundOf(node);
        if (work != leading || own.isBefore(round)) {
          round = own;
          leading = work;
          next = node.name();
        }
      }
    }
    // An earlier round would have nothing to install on a node that is being drained for the next.
    round =
        due.stream()
            .filter(node -> node.cordon().held() && work(node) == Work.DRAINED_UPDATES)
            .filter(_ -> leading.compareTo(Work.DRAINED_UPDATES) <= 0)
            .map(this::roundOf)
            .reduce(round, (one, other) -> other.isAfter(one) ? other : one);
  }

  private void observe(NodeContext node, PackageSpec spec) {
    PackageInspections stored = node.inspections(spec);
    Repairs repairs = stored.repairs();
    Instant checked = stored.latest(Inspection.RECHECK).at();
    lastCheck = checked.isAfter(lastCheck) ? checked : lastCheck;
    if (repairs.round().equals(latest) && latest.isAfter(Instant.EPOCH)) {
      lastActive = repairs.last().isAfter(lastActive) ? repairs.last() : lastActive;
      String pin = stored.pins().get(RoundPins.id(latest));
      boolean installs = pin != null || (repairs.running() && installs(node, spec));
      latestInstalls |= installs;
      latestPinned |= installs && !node.ignored();
      latestWithdrawn |= UpdateReport.NOTHING.equals(pin);
    }
  }

  /// A node whose pods do not leave holds a round for one recheck interval, and then joins a later
  /// one.
  private boolean stuck(NodeContext node) {
    return routine(node)
            .allMatch(spec -> RoutineRepairs.awaitsDrain(node, spec) && overdue(node, spec))
        && !(node.record().drainBlocked().isEmpty() && node.drain().heldBy().isEmpty());
  }

  /// The other nodes' rechecks tell the time, so this needs no timer.
  private boolean overdue(NodeContext node, PackageSpec spec) {
    Instant since =
        DrainStart.read(node.record().drainStartText())
            .orElse(node.inspections(spec).latest(Inspection.RECHECK).since());
    return lastCheck.isAfter(since.plus(spec.inspection().recheckEvery()));
  }

  private static boolean mayProceed(NodeContext node) {
    return RepairRound.mayProceed(node)
        && node.order().isEmpty()
        && RoutineRepairs.overtakenBy(node).isEmpty()
        && PendingInspections.failures(node).isEmpty();
  }

  /// The last round that any repair, routine or not, has joined.
  public Instant latest() {
    return latest;
  }

  /// The round that routine repairs need now; [Instant#EPOCH] if none can proceed.
  Instant round() {
    return round;
  }

  /// A node that keeps the round open.
  public String next() {
    return next;
  }

  public Work leading() {
    return leading;
  }

  public static Work work(NodeContext node) {
    return node.settled()
        ? Work.NONE
        : routine(node)
            .map(spec -> work(node, spec))
            .min(Comparator.naturalOrder())
            .orElse(Work.NONE);
  }

  private static Work work(NodeContext node, PackageSpec spec) {
    if (!installs(node, spec)) {
      return Work.REBOOT;
    }
    PackageInspections stored = node.inspections(spec);
    if (stored.repairs().running() && stored.latest(Inspection.STILL_NEEDS_INTERRUPT).present()) {
      return Work.FINISHING;
    }
    if (RoutineRepairs.awaitsDrain(node, spec)) {
      return Work.DRAINED_UPDATES;
    }
    return node.health().unhealthy() ? Work.CORRECTION : Work.LIVE_UPDATES;
  }

  /// The first round that the node's routine repairs can belong to.
  public Instant roundOf(NodeContext node) {
    return routine(node)
        .map(spec -> roundOf(node, spec))
        .max(Comparator.naturalOrder())
        .orElse(latest);
  }

  private Instant roundOf(NodeContext node, PackageSpec spec) {
    PackageInspections stored = node.inspections(spec);
    Instant found = stored.latest(Inspection.RECHECK).since();
    boolean fits =
        !stored.repairs().round().equals(latest)
            && (installs(node, spec) ? latestPinned : !latestInstalls)
            && !latestWithdrawn
            && found.isBefore(lastActive.plus(spec.inspection().recheckEvery()));
    return fits || stored.repairs().running()
        ? latest
        : Collections.max(List.of(found, latest.plusSeconds(1)));
  }

  private static Stream<PackageSpec> routine(NodeContext node) {
    return node.packages().values().stream()
        .filter(spec -> RoutineRepairs.cause(node, spec).present());
  }

  private static boolean installs(NodeContext node, PackageSpec spec) {
    return RoutineRepairs.cause(node, spec).has(UpdateReport.Kind.PENDING);
  }
}
