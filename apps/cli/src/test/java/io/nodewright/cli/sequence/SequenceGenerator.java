package io.nodewright.cli.sequence;

import io.nodewright.cli.sequence.Sequence.ScheduledAction;
import io.nodewright.cli.sequence.UserAction.CancelUninstall;
import io.nodewright.cli.sequence.UserAction.CloseWindow;
import io.nodewright.cli.sequence.UserAction.Downgrade;
import io.nodewright.cli.sequence.UserAction.Edit;
import io.nodewright.cli.sequence.UserAction.OpenWindow;
import io.nodewright.cli.sequence.UserAction.RemoveConfigKey;
import io.nodewright.cli.sequence.UserAction.Rerun;
import io.nodewright.cli.sequence.UserAction.RerunConfig;
import io.nodewright.cli.sequence.UserAction.Reset;
import io.nodewright.cli.sequence.UserAction.ResetNode;
import io.nodewright.cli.sequence.UserAction.ResetPackage;
import io.nodewright.cli.sequence.UserAction.Revert;
import io.nodewright.cli.sequence.UserAction.SetConfigKey;
import io.nodewright.cli.sequence.UserAction.Uninstall;
import io.nodewright.cli.sequence.UserAction.Upgrade;
import io.nodewright.cli.sequence.UserAction.UpgradeToFailingVersion;
import io.nodewright.cli.sequence.UserAction.WipeNodeWrightStatus;
import io.nodewright.cli.sequence.UserAction.WipePolicyStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// Generates a random sequence from a seed. Changing the random draws changes the sequence of every
/// seed.
final class SequenceGenerator {
  static final int ACTIONS = 6;

  /// Config keys that are never removed, because each `configInterrupts` pattern must match a key.
  private static final List<String> REQUIRED_KEYS = List.of("kernel.a", "service.a");

  private static final List<String> OPTIONAL_KEYS = List.of("kernel.b", "service.b", "plain.a");

  private final long seed;
  private final SplittableRandom random;
  private final int nodes;
  private final List<ScheduledAction> steps = new ArrayList<>();
  private TestPackageSpec spec;
  private boolean windowOpen = true;

  SequenceGenerator(long seed) {
    this.seed = seed;
    random = new SplittableRandom(seed);
    nodes = pick(List.of(2, 2, 3));
    SortedMap<String, String> config = new TreeMap<>();
    REQUIRED_KEYS.forEach(key -> config.put(key, "v0"));
    config.put(pick(OPTIONAL_KEYS), "v0");
    spec = TestPackageSpec.initial(config);
  }

  Sequence generate() {
    TestPackageSpec initial = spec;
    while (steps.size() < ACTIONS) {
      add(action());
    }
    if (!spec.canComplete()) {
      add(pick(List.of(new Downgrade(), new Downgrade(), new Upgrade())));
    }
    if (!windowOpen) {
      add(new OpenWindow());
    }
    return new Sequence(
        seed, nodes, pick(List.of(Interrupt.values())), random.nextBoolean(), initial, steps);
  }

  private void add(UserAction action) {
    steps.add(new ScheduledAction(moment(), action));
    if (action instanceof Edit edit) {
      spec = spec.after(edit);
    } else if (action instanceof CloseWindow || action instanceof OpenWindow) {
      windowOpen = action instanceof OpenWindow;
    }
  }

  private Milestone moment() {
    List<Milestone> moments = new ArrayList<>();
    moments.addAll(Collections.nCopies(steps.isEmpty() ? 0 : 2, Milestone.IMMEDIATELY));
    moments.addAll(Collections.nCopies(2, Milestone.NODE_CORDONED));
    moments.addAll(Collections.nCopies(2, Milestone.INSTALL_STEP_RAN));
    moments.addAll(Collections.nCopies(3, Milestone.CONFIG_STEP_RAN));
    moments.addAll(Collections.nCopies(2, Milestone.HOST_INTERRUPTED));
    moments.addAll(Collections.nCopies(1, Milestone.NODE_UNCORDONED));
    // Usually let the first install finish: most bugs need a host that already has the package.
    moments.addAll(Collections.nCopies(steps.isEmpty() ? 15 : 2, Milestone.SETTLED));
    return pick(moments);
  }

  /// Favors actions that undo an earlier one, which would otherwise be rare in so short a sequence.
  private UserAction action() {
    List<UserAction> actions = new ArrayList<>();
    String value = "v" + (steps.size() + 1);
    offer(actions, 3, new SetConfigKey("kernel.a", value));
    offer(actions, 2, new SetConfigKey("service.a", value));
    offer(actions, 3, new SetConfigKey(pick(OPTIONAL_KEYS), value));
    List<String> removable = OPTIONAL_KEYS.stream().filter(spec.config()::containsKey).toList();
    if (!removable.isEmpty()) {
      offer(actions, 2, new RemoveConfigKey(pick(removable)));
    }
    offer(actions, spec.config().equals(spec.previousConfig()) ? 0 : 4, new Revert());
    offer(actions, 4, new Upgrade());
    offer(actions, spec.version().failing() ? 0 : 4, new UpgradeToFailingVersion());
    offer(actions, spec.version().equals(PackageVersion.FIRST) ? 0 : 14, new Downgrade());
    if (spec.uninstalling()) {
      offer(actions, 12, new CancelUninstall());
    } else {
      offer(actions, spec.version().failing() ? 10 : 3, new Uninstall());
    }
    offer(actions, 1, new Rerun(random.nextInt(nodes)));
    offer(actions, 1, new RerunConfig(random.nextInt(nodes)));
    offer(actions, 1, new ResetNode(random.nextInt(nodes)));
    offer(actions, 1, new ResetPackage());
    offer(actions, 2, new Reset());
    offer(actions, windowOpen ? 3 : 0, new CloseWindow());
    offer(actions, windowOpen ? 0 : 8, new OpenWindow());
    offer(actions, 3, new WipeNodeWrightStatus());
    offer(actions, 2, new WipePolicyStatus());
    return pick(actions);
  }

  private static void offer(List<UserAction> actions, int weight, UserAction action) {
    actions.addAll(Collections.nCopies(weight, action));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
