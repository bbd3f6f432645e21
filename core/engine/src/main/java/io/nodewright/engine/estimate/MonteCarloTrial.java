package io.nodewright.engine.estimate;

import io.nodewright.engine.estimate.RemainingWork.NodeLimits;
import io.nodewright.engine.estimate.RemainingWork.SlotClaim;
import io.nodewright.engine.maintenance.MaintenanceSlot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/// One simulation of the rest of a rollout, with randomly drawn durations. It only tracks batch and
/// policy capacity, because running the engine for each trial would be far too slow. Times are
/// seconds from now.
final class MonteCarloTrial {
  private static final double NEVER = Double.POSITIVE_INFINITY;

  /// The seconds that the operator needs between finishing one node and starting the next. Recorded
  /// runs do not include this time.
  private static final double HANDOVER = 0.5;

  /// The iteration limit of the search for a time at which the maintenance windows of several
  /// policies overlap.
  private static final int MAX_OPENINGS = 1_000;

  private final RemainingWork work;
  private final RunDurations durations;
  private final double drainShare;
  private final List<TrialBatches> batches = new ArrayList<>();
  private final List<TrialSlots> slots;
  private final int[] waiting;
  private final PriorityQueue<ScheduledRelease> releases =
      new PriorityQueue<>(Comparator.comparingDouble(ScheduledRelease::time));
  private double now;
  private double end;

  private record ScheduledRelease(double time, Runnable effect) {}

  MonteCarloTrial(RemainingWork work, RunDurations durations, double drainShare) {
    this.work = work;
    this.durations = durations;
    this.drainShare = drainShare;
    slots = work.policies().stream().map(TrialSlots::new).toList();
    waiting = work.waiting().stream().mapToInt(RemainingWork.WaitingNodes::nodes).toArray();
    int[] running = new int[work.compartments().size()];
    work.running().forEach(node -> running[node.limits().compartment()]++);
    work.soaking().forEach(node -> running[node.compartment()]++);
    for (int i = 0; i < running.length; i++) {
      batches.add(new TrialBatches(work.compartments().get(i), running[i], work.scheduling()));
    }
  }

  /// Runs the simulation, and returns when the last node completes; infinite if some node can never
  /// start.
  double run() {
    for (TrialSlots each : slots) {
      each.policy()
          .soaking()
          .forEach(slot -> hold(each, slot.location(), each.policy().seconds(slot.since())));
    }
    work.soaking()
        .forEach(node -> occupy(new NodeLimits(node.compartment(), List.of(), 0), node.left()));
    for (RemainingWork.RunningNode node : work.running()) {
      double total = durations.longerThan(node.elapsed());
      double left = total - node.elapsed();
      occupy(
          node.limits(),
          node.draining()
              ? afterDrain(node.limits(), Math.max(0, drainShare * total - node.elapsed()), left)
              : left);
    }
    while (now < NEVER) {
      while (!releases.isEmpty() && releases.element().time() <= now) {
        releases.remove().effect().run();
      }
      double opening = NEVER;
      for (int group = 0; group < waiting.length; group++) {
        opening = Math.min(opening, startNodes(group));
      }
      now = releases.isEmpty() ? opening : Math.min(opening, releases.element().time());
    }
    return Arrays.stream(waiting).sum() == 0 ? end : NEVER;
  }

  int windowsUsed() {
    return slots.stream().mapToInt(TrialSlots::windowsUsed).max().orElse(0);
  }

  /// Starts as many of the group's nodes as the limits allow now. If a closed maintenance window
  /// blocks them, returns when it opens; otherwise returns `NEVER`.
  private double startNodes(int group) {
    NodeLimits limits = work.waiting().get(group).limits();
    while (waiting[group] > 0 && admits(limits, roomNeeded(group))) {
      double opening = openFrom(limits, now);
      if (opening > now) {
        return opening;
      }
      waiting[group]--;
      batches.get(limits.compartment()).start();
      double total = durations.longerThan(0);
      occupy(limits, afterDrain(limits, drainShare * total, total));
    }
    return NEVER;
  }

  /// The free capacity that the group's next node needs. Nodes that start together need room for
  /// all of them, unless some have already started or no running node in the compartment can free
  /// more.
  private int roomNeeded(int group) {
    RemainingWork.WaitingNodes nodes = work.waiting().get(group);
    boolean begun = waiting[group] % nodes.together() != 0;
    return begun || batches.get(nodes.limits().compartment()).idle() ? 1 : nodes.together();
  }

  private boolean admits(NodeLimits limits, int nodes) {
    boolean admitted = batches.get(limits.compartment()).admits(nodes);
    for (SlotClaim claim : limits.claims()) {
      admitted = admitted && slots.get(claim.policy()).admits(claim.location(), nodes, now);
    }
    return admitted;
  }

  /// The end time of a run with `total` seconds left, of which the first `drain` are its drain.
  /// Stages start only in an open maintenance window, so they wait for the next one if the drain
  /// ends outside a window.
  private double afterDrain(NodeLimits limits, double drain, double total) {
    double stagesStart = openFrom(limits, now + drain);
    if (stagesStart < NEVER) {
      limits.claims().forEach(claim -> slots.get(claim.policy()).useWindowAt(stagesStart));
    }
    return stagesStart + total - drain;
  }

  private void occupy(NodeLimits limits, double until) {
    double leavesBatch = until + limits.soak();
    for (SlotClaim claim : limits.claims()) {
      TrialSlots each = slots.get(claim.policy());
      hold(each, claim.location(), until);
      if (each.policy().spec().healthTimeout().isPositive()) {
        leavesBatch = Math.max(leavesBatch, each.policy().afterSoak(until));
      }
    }
    releases.add(
        new ScheduledRelease(leavesBatch + HANDOVER, batches.get(limits.compartment())::finish));
    end = Math.max(end, until + limits.soak());
  }

  private void hold(TrialSlots policySlots, MaintenanceSlot.Location location, double soakStart) {
    policySlots.take(location);
    releases.add(
        new ScheduledRelease(
            policySlots.policy().afterSoak(soakStart) + HANDOVER,
            () -> policySlots.release(location)));
  }

  /// The first time from `from` on at which all of the node's policies have an open window.
  private double openFrom(NodeLimits limits, double from) {
    double time = from;
    for (int i = 0; i < MAX_OPENINGS && time < NEVER; i++) {
      double opening = time;
      for (SlotClaim claim : limits.claims()) {
        PolicyLimits.WindowPeriod period = slots.get(claim.policy()).policy().periodAt(time);
        opening = period.open() ? opening : Math.max(opening, period.until());
      }
      if (opening == time) {
        return time;
      }
      time = opening;
    }
    return NEVER;
  }
}
