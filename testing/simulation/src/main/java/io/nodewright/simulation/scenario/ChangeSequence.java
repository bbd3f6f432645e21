package io.nodewright.simulation.scenario;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/// Adds a sequence of changes to one package. A change may arrive before the previous one has
/// rolled out. Some sequences also erase statuses.
final class ChangeSequence {

  private static final List<String> KEYS = List.of("a.conf", "a.conf", "b.conf", "c.conf");
  private static final List<String> INTERRUPTS = List.of("reboot", "service", "restartAllServices");

  private final SeededRandom random;
  private final Scenario base;
  private final String nodeWright;
  private final String name;
  private final PackageDefinition definition;
  private final List<Disturbance> all;
  private Duration now = Duration.ZERO;
  private int nextId;
  private int draws;
  private int major = 1;

  private ChangeSequence(SeededRandom random, Scenario base) {
    this.random = random;
    this.base = base;
    NodeWright chosen = random.pick(base.nodeWrights(), "nodewright");
    Map<String, PackageDefinition> packages = NullDefaults.map(chosen.getSpec().packages());
    this.nodeWright = chosen.getMetadata().getName();
    this.name = random.pick(List.copyOf(new TreeSet<>(packages.keySet())), "package");
    this.definition = Objects.requireNonNull(packages.get(name));
    this.all = new ArrayList<>(base.disturbances());
    this.nextId = Disturbance.nextId(all);
  }

  static Scenario extend(SeededRandom random, Scenario base) {
    Scenario changed = new ChangeSequence(random, base).with(2 + random.roll(5, "length"));
    return random.roll(2, "slow drains") == 0
        ? changed.withFault(new Fault.SlowShutdown("web"))
        : changed;
  }

  /// The scenario with `changes` more changes, lengthened so that they all fit.
  private Scenario with(int changes) {
    now = between(2, 90);
    for (int i = 0; i < changes; i++) {
      if (!base.maintenance().limits().isEmpty() && roll(3) == 0) {
        changeOutsideWindow();
      } else {
        change();
      }
    }
    Duration faultsEnd = Collections.max(List.of(base.faultsEnd(), now.plus(between(1, 40))));
    if (roll(2) == 0) {
      for (int wipes = 1 + roll(3); wipes > 0; wipes--) {
        wipe(random.between(Duration.ofSeconds(1), faultsEnd, "wipe", wipes));
      }
    }
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return base.with(all, faultsEnd);
  }

  /// Closes the maintenance window before a change or during its drains, and reopens it later.
  private void changeOutsideWindow() {
    Duration closes = roll(2) == 0 ? now : now.plus(between(1, 20));
    at(closes, new UserAction.CloseWindows(true));
    change();
    if (roll(2) == 0) {
      change();
    }
    now = Collections.max(List.of(now, closes)).plus(between(5, 45));
    next(new UserAction.CloseWindows(false));
  }

  private void change() {
    switch (roll(16)) {
      case 0, 1, 2, 3 -> editConfig();
      case 4, 5 -> {
        editConfig();
        next(new UserAction.RevertConfig(nodeWright, name));
      }
      case 6, 7 -> upgrade();
      case 8, 9 -> upgradeAndGoBack();
      case 10, 11 -> uninstall();
      case 12 -> editConfigAndUpgradeTheOthers();
      case 13 ->
          next(
              new UserAction.Rerun(nodeWright, name, pick(List.of("", "apply", "config")), node()));
      default -> reset();
    }
  }

  private void editConfig() {
    String text = "edit " + nextId;
    next(
        switch (roll(6)) {
          case 0 -> new UserAction.AddConfigKey(nodeWright, name, "c.conf", text, pick(INTERRUPTS));
          case 1 -> new UserAction.ChangeConfig(nodeWright, name, pick(KEYS), "");
          default -> new UserAction.ChangeConfig(nodeWright, name, pick(KEYS), text);
        });
  }

  private void upgrade() {
    next(new UserAction.ChangeVersion(nodeWright, name, ++major + ".0.0"));
  }

  private void upgradeAndGoBack() {
    String previous = major == 1 ? NullDefaults.text(definition.version()) : major + ".0.0";
    Duration from = now;
    upgrade();
    boolean uninstalls =
        definition.uninstall() != null
            && NullDefaults.flag(definition.uninstall().enabled(), false);
    if (uninstalls) {
      // Uninstall before rolling back, or the webhook would reject the lower version.
      next(new UserAction.SetUninstall(nodeWright, name, true));
      now = now.plus(between(20, 90));
    }
    if (roll(2) == 0) {
      Fault.StepFailure how =
          pick(List.of(Fault.StepFailure.WORK_FAILS, Fault.StepFailure.CHECK_FAILS));
      Fault fails = new Fault.FailingSteps(nodeWright, name, "upgrade", "", 1_000, how);
      all.add(new Disturbance.FaultWindow(nextId++, from, now, fails));
    }
    next(new UserAction.ChangeVersion(nodeWright, name, previous));
    if (uninstalls) {
      next(new UserAction.SetUninstall(nodeWright, name, false));
    }
  }

  private void uninstall() {
    if (roll(2) == 0) {
      upgrade();
    }
    boolean deletes = roll(3) == 0;
    next(
        deletes
            ? new UserAction.DeleteNodeWright(nodeWright)
            : new UserAction.SetUninstall(nodeWright, name, true));
    if (roll(4) > 0) {
      next(
          deletes
              ? new UserAction.CreateNodeWright(nodeWright)
              : new UserAction.SetUninstall(nodeWright, name, false));
    }
  }

  /// Edits several NodeWrights at the same time, like one `kubectl apply` of several manifests.
  private void editConfigAndUpgradeTheOthers() {
    Duration applied = now;
    editConfig();
    major++;
    for (NodeWright other : base.nodeWrights()) {
      String otherName = other.getMetadata().getName();
      if (!otherName.equals(nodeWright)) {
        String first = Collections.min(NullDefaults.map(other.getSpec().packages()).keySet());
        at(applied, new UserAction.ChangeVersion(otherName, first, major + ".0.0"));
      }
    }
  }

  private void reset() {
    next(
        switch (roll(3)) {
          case 0 -> new UserAction.Reset(nodeWright, "");
          case 1 -> new UserAction.Reset(nodeWright, node());
          default -> new UserAction.ResetPackage(nodeWright, name);
        });
  }

  private void wipe(Duration time) {
    List<MaintenanceSetup.MaintenancePolicyPlan> policies = base.maintenance().limits();
    at(
        time,
        !policies.isEmpty() && roll(2) == 0
            ? new UserAction.WipePolicyStatus(pick(policies).name())
            : new UserAction.WipeStatus(nodeWright));
  }

  /// Adds an action, and delays the next by roughly a stage, one node's work or a whole rollout.
  private void next(UserAction action) {
    at(now, action);
    now = now.plus(between(0, pick(List.of(3, 15, 15, 70))));
  }

  private void at(Duration time, UserAction action) {
    all.add(new Disturbance.TimedAction(nextId++, time, action));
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
