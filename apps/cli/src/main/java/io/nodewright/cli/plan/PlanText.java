package io.nodewright.cli.plan;

import io.nodewright.cli.console.OutputFormat;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.Scheduling;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Renders a plan as text. Long lists are shortened unless the format is wide.
public final class PlanText {
  private static final int NAMES = 6;
  private static final int ROWS = 10;

  private final List<String> lines = new ArrayList<>();
  private final boolean wide;

  private PlanText(OutputFormat format) {
    this.wide = format == OutputFormat.WIDE;
  }

  /// Renders the summary, then blockers, waits and warnings, then each rollout.
  public static List<String> lines(Plan plan, OutputFormat format) {
    PlanText text = new PlanText(format);
    text.summary(plan);
    text.holds("Blockers", plan.blockers());
    text.holds("Waits", plan.waits());
    text.holds("Drift", plan.drift());
    text.section(
        "Next windows",
        plan.windows().stream()
            .map(each -> each.maintenancePolicy() + ": " + String.join(", ", each.openings()))
            .toList());
    text.section("Warnings", plan.warnings());
    text.section("Suggestions", plan.suggestions());
    text.section("Unchecked", plan.unchecked());
    plan.rollouts().forEach(rollout -> text.rollout(rollout, plan));
    return text.lines;
  }

  private void summary(Plan plan) {
    Plan.Summary sum = plan.summary();
    int drifted =
        (int) plan.drift().stream().flatMap(each -> each.nodes().stream()).distinct().count();
    if (!sum.changes() && drifted > 0) {
      lines.add("No changes, but drift was found on %s.".formatted(count(drifted, "node")));
    } else if (!sum.changes() && sum.nodes() > 0) {
      lines.add("The input changes nothing, but other NodeWrights have work left.");
    } else if (!sum.changes()) {
      lines.add(
          plan.blockers().isEmpty() ? "No changes." : "No changes, but existing work is blocked.");
    }
    if (sum.nodes() > 0) {
      totals(plan);
    } else if (sum.changes()) {
      lines.add("Plan: no stage runs on any node.");
    }
    if (sum.upperBound()) {
      lines.add("These counts are upper bounds: a host may skip an interrupt with when: Required.");
    }
    if (!plan.unchecked().isEmpty()) {
      lines.add("This plan may be incomplete; see Unchecked.");
    }
    plan.resources().forEach(this::resource);
  }

  private void resource(Plan.Resource resource) {
    lines.add("  %s %s: %s".formatted(resource.kind(), resource.name(), resource.change()));
    for (Plan.FieldChange change : resource.diff()) {
      lines.add("    " + change.field());
      shortened(change.lines()).forEach(line -> lines.add("      " + line));
    }
  }

  private void totals(Plan plan) {
    Plan.Summary sum = plan.summary();
    lines.add(
        "%s: %s in %s; %s, %s, %s; %s."
            .formatted(
                sum.changes() ? "Plan" : "Work of other NodeWrights",
                count(sum.nodes(), "node"),
                steps(plan),
                count(sum.reboots(), "reboot"),
                count(sum.serviceRestarts(), "service restart"),
                count(sum.evictions(), "eviction"),
                sum.maxNodesDown() == 0
                    ? "no new cordons"
                    : "at most " + count(sum.maxNodesDown(), "node") + " down at once"));
    List<String> others =
        plan.rollouts().stream()
            .filter(each -> !each.groups().isEmpty() && !inInput(each, plan))
            .map(Plan.Rollout::nodeWright)
            .toList();
    if (sum.changes() && !others.isEmpty()) {
      lines.add("These counts include other NodeWrights: " + names(others) + ".");
    }
  }

  private static String steps(Plan plan) {
    int count = plan.summary().batches();
    String batches = count + (count == 1 ? " batch" : " batches");
    int rolling =
        (int)
            plan.rollouts().stream()
                .filter(each -> each.scheduling().rolling() && !each.groups().isEmpty())
                .count();
    if (rolling == 0) {
      return batches;
    }
    return (count == 0 ? "" : batches + " and ") + count(rolling, "rolling update");
  }

  private static boolean inInput(Plan.Rollout rollout, Plan plan) {
    return new InputScope(plan.resources()).has(PlanInputKind.NODEWRIGHT, rollout.nodeWright());
  }

  private void section(String title, List<String> rows) {
    if (!rows.isEmpty()) {
      lines.add("");
      lines.add(title + ":");
      rows.forEach(row -> lines.add("  " + row));
    }
  }

  private void holds(String title, List<Plan.WaitCause> holds) {
    Map<List<String>, List<Plan.WaitCause>> alike = new LinkedHashMap<>();
    for (Plan.WaitCause hold : holds) {
      alike
          .computeIfAbsent(
              List.of(hold.nodeWright(), hold.reason(), hold.remedy()), _ -> new ArrayList<>())
          .add(hold);
    }
    List<String> rows = new ArrayList<>();
    for (List<Plan.WaitCause> group : alike.values()) {
      Plan.WaitCause first = group.getFirst();
      rows.add(first.nodeWright() + ": " + first.reason());
      shortened(group.stream().map(this::cause).toList()).forEach(row -> rows.add("  " + row));
      if (!first.remedy().isEmpty()) {
        rows.add("  Remedy: " + first.remedy());
      }
    }
    section(title, rows);
  }

  private String cause(Plan.WaitCause hold) {
    return hold.nodes().isEmpty() ? hold.message() : names(hold.nodes()) + ": " + hold.message();
  }

  private void rollout(Plan.Rollout rollout, Plan plan) {
    lines.add("");
    lines.add(
        "NodeWright %s%s: %s selected%s"
            .formatted(
                rollout.nodeWright(),
                inInput(rollout, plan) ? "" : " (not part of this change)",
                count(rollout.selected(), "node"),
                rollout.finishes() ? "" : "; does not finish"));
    if (rollout.timeLeft() != null) {
      lines.add("  Time left: " + rollout.timeLeft().text());
    }
    if (!rollout.entering().isEmpty()) {
      lines.add("  Entering scope: " + names(rollout.entering()));
    }
    if (!rollout.leaving().isEmpty()) {
      lines.add("  Leaving scope: " + names(rollout.leaving()));
    }
    rollout.groups().forEach(this::group);
    if (!rollout.batches().isEmpty()) {
      schedule(rollout);
    }
    Map<String, List<String>> pods = new LinkedHashMap<>();
    for (Plan.Eviction pod : rollout.evictions()) {
      pods.computeIfAbsent(pod.node(), _ -> new ArrayList<>())
          .add(pod.namespace() + "/" + pod.name());
    }
    list(
        "Evictions",
        pods.entrySet().stream()
            .map(each -> each.getKey() + ": " + names(each.getValue()))
            .toList());
  }

  private void schedule(Plan.Rollout rollout) {
    Scheduling scheduling = rollout.scheduling();
    if (scheduling.leastDisruptive()) {
      lines.add("  Node order: least disruptive first, by today's pods; it changes as pods move");
    }
    if (!scheduling.groupBy().isEmpty()) {
      lines.add("  Grouped by: " + scheduling.groupBy());
    }
    if (scheduling.rolling()) {
      lines.add(
          "  Start order, as slots become free: "
              + names(rollout.batches().stream().flatMap(each -> each.nodes().stream()).toList()));
    } else {
      list(
          "Batches",
          IntStream.range(0, rollout.batches().size())
              .mapToObj(i -> batch(i + 1, rollout.batches().get(i)))
              .toList());
    }
  }

  private void group(Plan.Group group) {
    lines.add(
        "  Stages on %s (%s):"
            .formatted(count(group.nodes().size(), "node"), names(group.nodes())));
    group
        .stages()
        .forEach((ref, stages) -> lines.add("    " + ref + "  " + String.join(", ", stages)));
    for (Plan.Disruption each : group.interrupts()) {
      lines.add(
          ("    Interrupt: " + each.type() + " " + String.join(", ", each.services()))
              .stripTrailing());
    }
  }

  private String batch(int number, Plan.Batch batch) {
    return "%d. %s%s%s: %s"
        .formatted(
            number,
            count(batch.nodes().size(), "node"),
            batch.compartment().equals(CompartmentSpec.DEFAULT) ? "" : " in " + batch.compartment(),
            batch.started() ? ", already started" : "",
            names(batch.nodes()));
  }

  private void list(String title, List<String> rows) {
    if (!rows.isEmpty()) {
      lines.add("  " + title + ":");
      shortened(rows).forEach(row -> lines.add("    " + row));
    }
  }

  private List<String> shortened(List<String> rows) {
    if (wide || rows.size() <= ROWS + 1) {
      return rows;
    }
    List<String> shown = new ArrayList<>(rows.subList(0, ROWS));
    shown.add("and %d more; use -o wide to list them".formatted(rows.size() - ROWS));
    return shown;
  }

  private String names(List<String> names) {
    return wide || names.size() <= NAMES
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, NAMES)) + " and " + (names.size() - NAMES) + " more";
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
