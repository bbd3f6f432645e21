package io.nodewright.simulation.scenario;

import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.DrainConfig;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.simulation.controller.Workload;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Adds package interrupts, workloads to drain, and drain-related disturbances to a scenario.
final class InterruptGenerator {

  private static final Duration FIRST = Duration.ofMillis(500);
  private static final String FILE = "a.conf";

  private final SeededRandom random;
  private final Scenario of;

  InterruptGenerator(SeededRandom random, Scenario of) {
    this.random = random;
    this.of = of;
  }

  Scenario scenario() {
    List<Disturbance> all = new ArrayList<>(of.disturbances());
    int next = Disturbance.nextId(all);
    for (UserAction edit : configEdits()) {
      Duration at = random.between(FIRST, of.faultsEnd(), "edit at", next);
      all.add(new Disturbance.TimedAction(next++, at, edit));
    }
    all.addAll(disturbances(next));
    all.sort(Comparator.comparing(Disturbance::from).thenComparingInt(Disturbance::id));
    return new Scenario(
        of.seed(),
        of.settings(),
        of.nodes(),
        of.policies(),
        of.nodeWrights().stream().map(this::interrupting).toList(),
        workloads(),
        all,
        of.faultsEnd());
  }

  private List<Workload> workloads() {
    List<Workload> all = new ArrayList<>();
    int replicas = 2 + random.roll(4, "replicas");
    int needed =
        random.roll(3, "budget") == 0 ? 0 : Math.max(1, replicas - 1 - random.roll(2, "max"));
    all.add(workload("web", Workload.Type.REPLICAS, replicas, needed, false));
    if (random.roll(2, "protected") == 0) {
      all.add(workload("training", Workload.Type.REPLICAS, 1, 0, true));
    }
    if (random.roll(3, "daemon") == 0) {
      all.add(workload("logs", Workload.Type.DAEMON, 1, 0, false));
    }
    if (random.roll(4, "mirror") == 0) {
      all.add(workload("proxy", Workload.Type.MIRROR, 1, 0, false));
    }
    if (random.roll(3, "bare") == 0) {
      all.add(workload("shell", Workload.Type.BARE, 1, 0, false));
    }
    if (random.roll(4, "finished") == 0) {
      all.add(workload("migration", Workload.Type.FINISHED, 1, 0, false));
    }
    return all;
  }

  private Workload workload(
      String app, Workload.Type form, int replicas, int needed, boolean isProtected) {
    int grace = List.of(1, 5, 30).get(random.roll(3, "grace", app));
    return new Workload(app, form, replicas, needed, grace, isProtected);
  }

  private NodeWright interrupting(NodeWright from) {
    String name = from.getMetadata().getName();
    NodeWrightSpec spec =
        NodeWrightSpecs.withPackages(
            from.getSpec(),
            packages -> {
              packages.replaceAll((key, definition) -> interrupting(name, key, definition));
              return packages;
            });
    NodeWright to = new NodeWright();
    to.setMetadata(from.getMetadata());
    to.setSpec(
        NodeWrightSpecs.withDrain(
            spec,
            random.roll(2, "spares", name) == 0
                ? null
                : new LabelSelectorBuilder()
                    .withMatchLabels(Map.of(Workload.PROTECTED_LABEL, "yes"))
                    .build(),
            drain(name)));
    return to;
  }

  private PackageDefinition interrupting(String name, String key, PackageDefinition definition) {
    PackageDraft draft = PackageDraft.of(definition);
    if (random.roll(3, "interrupts", name, key) > 0) {
      draft.interrupt(type(name, key));
    }
    if (hasConfigInterrupt(name, key, definition)) {
      draft.configInterrupt(FILE, type(name, key + FILE));
    }
    return draft.definition();
  }

  private boolean hasConfigInterrupt(String name, String key, PackageDefinition definition) {
    return NullDefaults.map(definition.configMap()).containsKey(FILE)
        && random.roll(2, "config interrupt", name, key) == 0;
  }

  /// An edit of each config file that has a `configInterrupts` entry.
  private List<UserAction> configEdits() {
    List<UserAction> edits = new ArrayList<>();
    for (NodeWright each : of.nodeWrights()) {
      String name = each.getMetadata().getName();
      NullDefaults.map(each.getSpec().packages())
          .forEach(
              (key, definition) -> {
                if (hasConfigInterrupt(name, key, definition)) {
                  edits.add(new UserAction.ChangeConfig(name, key, FILE, "edited"));
                }
              });
    }
    return edits;
  }

  private String type(String name, String key) {
    return List.of("service", "reboot", "service", "restartAllServices", "noop")
        .get(random.roll(5, "type", name, key));
  }

  private DrainConfig drain(String name) {
    return new DrainConfig(
        random.roll(6, "deletes", name) == 0,
        null,
        random.roll(4, "force", name) == 0 ? false : null,
        null,
        random.roll(4, "drain time-out", name) == 0 ? "40s" : null,
        random.roll(4, "grace", name) == 0 ? "3s" : null);
  }

  private List<Disturbance> disturbances(int first) {
    List<Disturbance> all = new ArrayList<>();
    int cordons = random.roll(4, "cordons");
    for (int i = 0; i < cordons; i++) {
      String node = node("cordoned", i);
      Duration at = random.between(FIRST, of.faultsEnd(), "cordon at", i);
      all.add(
          new Disturbance.TimedAction(
              first + all.size(), at, new UserAction.Cordon(node, random.roll(2, "on", i) == 0)));
    }
    if (random.roll(3, "reboots") == 0) {
      Duration at = random.between(FIRST, of.faultsEnd(), "reboot at");
      all.add(
          new Disturbance.TimedAction(
              first + all.size(),
              at,
              new UserAction.Reboot(
                  node("rebooted", 0),
                  random.between(Duration.ofSeconds(5), Duration.ofMinutes(1), "down"))));
    }
    if (random.roll(2, "interrupt goes wrong") == 0) {
      all.add(goesWrong(first + all.size()));
    }
    if (random.roll(3, "pods change late") == 0) {
      Duration from = random.between(Duration.ZERO, of.faultsEnd(), "late from");
      Duration most = random.between(Duration.ofSeconds(1), Duration.ofSeconds(6), "late by");
      all.add(
          new Disturbance.FaultWindow(
              first + all.size(),
              from,
              earlier(from.plusSeconds(60), of.faultsEnd()),
              new Fault.LateWatches("Pod", most)));
    }
    return all;
  }

  private Disturbance goesWrong(int id) {
    NodeWright nodeWright = random.pick(of.nodeWrights(), "wrong of");
    List<String> packages =
        nodeWright.getSpec().packages() == null
            ? List.of()
            : List.copyOf(nodeWright.getSpec().packages().keySet());
    Fault.StepFailure how =
        random.roll(3, "hangs") == 0
            ? Fault.StepFailure.INTERRUPT_HANGS
            : Fault.StepFailure.INTERRUPT_FAILS;
    return new Disturbance.FaultWindow(
        id,
        Duration.ZERO,
        of.faultsEnd(),
        new Fault.FailingSteps(
            nodeWright.getMetadata().getName(),
            random.pick(packages.stream().sorted().toList(), "wrong package"),
            "",
            random.roll(2, "everywhere") == 0 ? "" : node("wrong", 0),
            List.of(1, 2, 1_000).get(random.roll(3, "times")),
            how));
  }

  private String node(String topic, int number) {
    return random.pick(of.nodes(), topic, number).name();
  }

  private static Duration earlier(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
