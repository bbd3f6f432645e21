package io.nodewright.simulation.scenario;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// Adds three packages that share an interrupt to a scenario's first NodeWright. The config of one
/// makes it fail, until a user applies an [InterruptRemedy].
public final class SharedInterruptGenerator {

  /// Each restarts the service of the same name.
  public static final List<String> PACKAGES = List.of("cron", "ntp", "sshd");

  private static final String BROKEN = "typo";

  private SharedInterruptGenerator() {}

  static Scenario extend(SeededRandom random, Scenario base) {
    return extend(
        base,
        random.pick(PACKAGES, "culprit"),
        random.pick(List.of(InterruptRemedy.values()), "remedy"),
        random.between(Duration.ofSeconds(30), Duration.ofMinutes(3), "at"));
  }

  /// Adds the packages, the fault, and the remedy at the given time.
  public static Scenario extend(
      Scenario base, String culprit, InterruptRemedy remedy, Duration at) {
    Duration faultsEnd = Collections.max(List.of(base.faultsEnd(), at.plusMinutes(1)));
    List<NodeWright> nodeWrights = new ArrayList<>(base.nodeWrights());
    nodeWrights.set(0, withPackages(nodeWrights.getFirst(), culprit));
    List<Disturbance> all = new ArrayList<>(base.disturbances());
    all.add(
        new Disturbance.FaultWindow(
            Disturbance.nextId(all),
            Duration.ZERO,
            remedy.needsRepairedHost() ? at : faultsEnd,
            new Fault.ConfigBreaksInterrupt(BROKEN, culprit)));
    for (UserAction action :
        remedy.actions(
            nodeWrights.getFirst().getMetadata().getName(),
            culprit,
            base.nodes().getFirst().name())) {
      all.add(new Disturbance.TimedAction(Disturbance.nextId(all), at, action));
    }
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return new Scenario(
        base.seed(),
        base.settings(),
        base.nodes(),
        base.policies(),
        nodeWrights,
        base.workloads(),
        all,
        faultsEnd,
        base.maintenance());
  }

  private static NodeWright withPackages(NodeWright from, String culprit) {
    NodeWright to = new NodeWright();
    to.setMetadata(from.getMetadata());
    to.setSpec(
        NodeWrightSpecs.withPackages(
            from.getSpec(),
            packages -> {
              for (String name : PACKAGES) {
                packages.put(
                    name,
                    PackageDraft.of("1.0.0", "example/" + name)
                        .restarting(name)
                        .configKey("a.conf", name.equals(culprit) ? BROKEN : "first")
                        .definition());
              }
              return packages;
            }));
    return to;
  }
}
