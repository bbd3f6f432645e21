package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.List;

/// Adds the plugin's commands that act beside the rollouts.
final class CommandGenerator {

  private CommandGenerator() {}

  /// Overrides a MaintenancePolicy, often after its windows were closed.
  static Scenario withOverrides(SeededRandom random, Scenario base) {
    DisturbanceList all = new DisturbanceList(base);
    Duration time = all.duringWork(random);
    Duration lasts = Duration.ofSeconds(random.pick(List.of(5, 40, 150), "lasts"));
    boolean ignoreLimits = random.roll(3, "limits") == 0;
    if (random.roll(2, "closed") == 0) {
      all.at(time, new UserAction.CloseWindows(true));
      all.at(time.plus(lasts).plusSeconds(90), new UserAction.CloseWindows(false));
      time = time.plusSeconds(random.roll(30, "after"));
    }
    all.lastUntil(time.plus(lasts));
    for (var policy : base.maintenance().limits()) {
      if (policy.zone().isEmpty() || random.roll(2, "both") == 0) {
        all.at(time, new UserAction.OverridePolicy(policy.name(), lasts, ignoreLimits));
      }
    }
    return all.scenario();
  }

  /// Requests reboots of one node, or of all.
  static Scenario withReboots(SeededRandom random, Scenario base) {
    DisturbanceList all = new DisturbanceList(base);
    for (int count = 1 + random.roll(2, "count"); count > 0; count--) {
      SeededRandom own = random.part("request", count);
      String name = "reboot-request-" + count;
      String node = own.roll(3, "all") == 0 ? "" : own.pick(base.nodes(), "node").name();
      Duration time = all.duringWork(own);
      all.at(time, new UserAction.RequestReboot(name, node, 1 + own.roll(2, "at once")));
      if (own.roll(3, "deleted") == 0) {
        all.at(time.plusSeconds(own.roll(180, "after")), new UserAction.DeleteNodeWright(name));
      }
    }
    return all.scenario();
  }
}
