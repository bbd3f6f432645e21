package io.nodewright.simulation.scenario;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.RolloutOptions;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Gives a NodeWright `spec.rollout`, and changes that may fail. They are approved, undone or
/// rolled back, among other changes and faults.
final class RollbackGenerator {
  private static final List<String> INTERRUPTS = List.of("reboot", "service", "restartAllServices");

  private final SeededRandom random;
  private final Scenario base;
  private final String nodeWright;
  private final String name;
  private final List<Disturbance> all;
  private Duration now = Duration.ZERO;
  private int draws;
  private int major = 10;

  RollbackGenerator(SeededRandom random, Scenario base) {
    this.random = random;
    this.base = base;
    NodeWright chosen = pick(base.nodeWrights());
    this.nodeWright = chosen.getMetadata().getName();
    this.name =
        pick(List.copyOf(new TreeSet<>(NullDefaults.map(chosen.getSpec().packages()).keySet())));
    this.all = new ArrayList<>(base.disturbances());
  }

  Scenario scenario() {
    approveFor(between(120, 400)); // usually long enough for the first revision to complete
    for (int changes = 1 + roll(3); changes > 0; changes--) {
      Duration from = now;
      Optional<Fault> fault = change();
      for (int others = roll(3); others > 0; others--) {
        at(now.plus(between(0, 150)), interference());
      }
      approveFor(between(5, 150));
      if (roll(3) > 0) {
        at(now, new UserAction.Undo(nodeWright));
        if (random.roll(3, "edit in rollback", changes) == 0) {
          at(
              now.plusSeconds(3),
              new UserAction.ChangeConfig(nodeWright, name, "b.conf", "after undo " + major));
        }
      }
      now = now.plus(between(0, pick(List.of(15, 200))));
      fault.ifPresent(
          each -> all.add(new Disturbance.FaultWindow(Disturbance.nextId(all), from, now, each)));
    }
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return new Scenario(
        base.seed(),
        base.settings(),
        base.nodes(),
        base.policies(),
        base.nodeWrights().stream().map(this::withOptions).toList(),
        base.workloads(),
        all,
        Collections.max(List.of(now, base.faultsEnd(), all.getLast().from())).plusSeconds(1),
        base.maintenance());
  }

  private NodeWright withOptions(NodeWright from) {
    if (!from.getMetadata().getName().equals(nodeWright)) {
      return from;
    }
    List<IntOrString> pauseAt =
        pick(
            List.<List<IntOrString>>of(
                List.of(),
                List.of(new IntOrString(1)),
                List.of(new IntOrString(1), new IntOrString("50%"))));
    boolean uninstall = roll(3) > 0;
    NodeWright to = new NodeWright();
    to.setMetadata(from.getMetadata());
    to.setSpec(
        NodeWrightSpecs.withPackages(
                from.getSpec(),
                packages -> {
                  packages.computeIfPresent(
                      name,
                      (_, of) -> PackageDraft.of(of).uninstall(uninstall, false).definition());
                  return packages;
                })
            .toBuilder()
            .rollout(
                new RolloutOptions(
                    pauseAt,
                    pick(List.of("Continue", "Stop", "Rollback", "Rollback")),
                    pick(List.of(1, 10))))
            .build());
    return to;
  }

  /// Adds a change, and returns the fault that makes it fail, if any.
  private Optional<Fault> change() {
    String version = ++major + ".0.0";
    switch (roll(6)) {
      case 0, 1 -> at(now, new UserAction.ChangeVersion(nodeWright, name, version));
      case 2 ->
          at(now, new UserAction.UpgradeWithInterrupt(nodeWright, name, version, pick(INTERRUPTS)));
      case 3 -> {
        at(
            now,
            new UserAction.AddNewPackage(nodeWright, "added" + major, pick(List.of("", "reboot"))));
        return Optional.of(
            new Fault.FailingSteps(
                nodeWright,
                "added" + major,
                "config",
                node(),
                1_000,
                Fault.StepFailure.WORK_FAILS));
      }
      default -> {
        at(now, new UserAction.ChangeConfig(nodeWright, name, "a.conf", "edit " + major));
        return failConfig();
      }
    }
    return switch (roll(5)) {
      case 0 -> Optional.empty();
      case 1 -> Optional.of(new Fault.ImageMissing(version));
      case 2 ->
          Optional.of(
              new Fault.FailingSteps(
                  nodeWright,
                  name,
                  "upgrade",
                  node(),
                  1_000,
                  pick(List.of(Fault.StepFailure.CHECK_FAILS, Fault.StepFailure.HANGS))));
      default -> Optional.of(new Fault.NodesFail(nodeWright, version, 0.4));
    };
  }

  private Optional<Fault> failConfig() {
    String node = node();
    if (base.maintenance().limits().stream()
        .noneMatch(MaintenanceSetup.MaintenancePolicyPlan::healthCheck)) {
      return Optional.of(
          new Fault.FailingSteps(
              nodeWright, name, "config", node, 1_000, Fault.StepFailure.CHECK_FAILS));
    }
    at(now, new UserAction.FailHealthCheck(node, true));
    at(now.plus(between(30, 200)), new UserAction.FailHealthCheck(node, false));
    return Optional.empty();
  }

  private UserAction interference() {
    return switch (roll(12)) {
      case 0, 1 -> new UserAction.WipeStatus(nodeWright);
      case 2, 3 -> new UserAction.KillOperator(between(1, 20));
      case 4 -> new UserAction.Reset(nodeWright, roll(2) == 0 ? "" : node());
      case 5 -> new UserAction.Rerun(nodeWright, name, pick(List.of("", "config")), node());
      case 6 -> new UserAction.Pause(nodeWright, roll(2) == 0);
      case 7 -> new UserAction.Ignore(node(), true);
      case 8 -> new UserAction.AddNode("r" + draws);
      case 9 -> new UserAction.ChangeConfig(nodeWright, name, "b.conf", "edit " + draws);
      case 10 -> new UserAction.LeaderTakeover(between(0, 3), between(0, 3), Duration.ZERO);
      default ->
          roll(2) == 0
              ? new UserAction.DeleteNodeWright(nodeWright)
              : new UserAction.SetUninstall(nodeWright, name, true);
    };
  }

  private void approveFor(Duration period) {
    Duration end = now.plus(period);
    for (Duration time = now.plus(between(10, 60));
        time.compareTo(end) < 0;
        time = time.plus(between(10, 60))) {
      at(time, new UserAction.Approve(nodeWright));
    }
    now = end;
  }

  private void at(Duration time, UserAction action) {
    all.add(new Disturbance.TimedAction(Disturbance.nextId(all), time, action));
  }

  private String node() {
    return pick(base.nodes()).name();
  }

  private int roll(int range) {
    return random.roll(range, "draw", draws++);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(roll(choices.size()));
  }

  private Duration between(int leastSeconds, int mostSeconds) {
    return random.between(
        Duration.ofSeconds(leastSeconds), Duration.ofSeconds(mostSeconds), "draw", draws++);
  }
}
