package io.nodewright.simulation.scenario;

import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.List;

/// Adds what decides about a cordon apart from the work itself: deselection, the holds that forbid
/// an uncordon, and deletion. They follow each other closely, and concern the same node.
final class HoldGenerator {

  private HoldGenerator() {}

  static Scenario extend(SeededRandom random, Scenario base) {
    DisturbanceList all = new DisturbanceList(base);
    // The first nodes are also the first to be cordoned.
    String node = random.pick(base.nodes().stream().limit(2).toList(), "node").name();
    String nodeWright = random.pick(base.nodeWrights(), "nodewright").getMetadata().getName();
    Duration time = all.duringWork(random);
    for (int count = 1 + random.roll(3, "count"); count > 0; count--) {
      List<UserAction> actions = beginAndEnd(random.part("hold", count), nodeWright, node);
      Duration lasts = Duration.ofSeconds(random.pick(List.of(10, 60, 180), "lasts", count));
      all.at(time, actions.getFirst());
      if (actions.size() > 1) {
        all.at(time.plus(lasts), actions.getLast());
      }
      time = random.between(time, time.plusSeconds(20), "next", count);
    }
    return all.scenario();
  }

  private static List<UserAction> beginAndEnd(SeededRandom random, String nodeWright, String node) {
    return switch (random.roll(8, "kind")) {
      case 0 ->
          List.of(new UserAction.Pause(nodeWright, true), new UserAction.Pause(nodeWright, false));
      case 1 ->
          List.of(
              new UserAction.Disable(nodeWright, true), new UserAction.Disable(nodeWright, false));
      case 2 -> List.of(new UserAction.Ignore(node, true), new UserAction.Ignore(node, false));
      case 3, 4 ->
          List.of(new UserAction.Quarantine(node, true), new UserAction.Quarantine(node, false));
      case 5 ->
          List.of(
              new UserAction.Deselect(nodeWright, node, true),
              new UserAction.Deselect(nodeWright, node, false));
      case 6 -> List.of(new UserAction.Deselect(nodeWright, node, true));
      default -> List.of(new UserAction.DeleteNodeWright(nodeWright));
    };
  }
}
