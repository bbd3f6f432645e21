package io.nodewright.simulation.run;

import io.nodewright.simulation.mutant.Safeguard;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.ScenarioKind;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// `nodewright simulate`: runs many seeds and reports violations, or prints the timeline of one.
public final class SimulateMain {

  /// With at least this many seeds, coverage counts are printed.
  private static final long REPORT_THRESHOLD = 5_000;

  /// With at least this many seeds, a coverage count of zero fails the run. Even the rarest fault
  /// is expected about a dozen times in a run of this size.
  private static final long COVERAGE_THRESHOLD = 50_000;

  private static final int USAGE_ERROR = 2;
  private static final String HELP =
      """
      Usage: ./nodewright simulate [--seeds N] [--from S] [--report] [--only KIND] [--mutant NAME]
                                   [--most V]
             ./nodewright simulate --seed S [--without ID,ID...] [--only KIND] [--mutant NAME]

        --seeds N     number of seeds (default: 200)
        --from S      first seed (default: 0)
        --report      count how often each fault was injected (implied by 5000 seeds).
                      With 50000 seeds or more, a count of zero fails the run
        --most V      stop after V failing seeds (default: 5)
        --seed S      print the timeline of one seed
        --without ..  omit these disturbances from that seed
        --only KIND   give every scenario a feature: interrupts, rollouts (policies, ordering,
                      taints), both, budgets, maintenance, changes (edits, downgrades, resets),
                      rollbacks (approvals, onFailure, undo),
                      inspections (preflight, when: Required, recheck),
                      remedies (for a failing shared interrupt),
                      harm (a change that breaks hosts, with node auto-repair),
                      controllers (a webhook, a Job cleaner, full nodes, a load balancer),
                      drains (foreign uncordons, slow evictions, pods that return),
                      holds (deselection, pause, ignore, quarantine), overrides, reboots,
                      or scheduling (Rolling, LeastDisruptive, groupBy)
        --mutant NAME disable one safeguard, which should cause a violation. One of:
      """;

  private final PrintStream out;

  private SimulateMain(PrintStream out) {
    this.out = out;
  }

  /// Exits with 0 if all seeds pass, 1 on a violation, and 2 on a usage error.
  public static void main(String[] arguments) {
    // Disable logging: the controller's lines would have wall-clock times and interleave all seeds.
    System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
    System.setProperty("slf4j.internal.verbosity", "WARN");
    System.exit(new SimulateMain(System.out).run(List.of(arguments)));
  }

  private int run(List<String> arguments) {
    if (arguments.contains("--help")) {
      help();
      return 0;
    }
    SimulatorOptions options;
    try {
      options = SimulatorOptions.of(arguments);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      return USAGE_ERROR;
    }
    return options.one() >= 0 ? one(options) : many(options);
  }

  private static void note(String line) {
    System.err.println(line);
  }

  private void help() {
    out.print(HELP);
    for (Safeguard each : Safeguard.values()) {
      out.println("                        " + each.cliName());
    }
  }

  private int one(SimulatorOptions options) {
    Scenario scenario = options.mix().scenario(options.one()).without(options.without());
    SeedRun.Result outcome =
        SeedRun.once(scenario, options.safeguards(), new Timeline(scenario, out::println));
    outcome
        .violations()
        .forEach(
            each -> out.println("%s at %s: %s".formatted(each.id(), each.at(), each.message())));
    out.println(outcome.passed() ? "every invariant held" : "violated");
    return outcome.passed() ? 0 : 1;
  }

  private int many(SimulatorOptions options) {
    long begun = System.nanoTime();
    SeedResults tally;
    try (ProgressPrinter progress = new ProgressPrinter(SimulateMain::note, options.seeds())) {
      tally =
          new Simulator(
                  options.safeguards(), Runtime.getRuntime().availableProcessors(), options.mix())
              .run(
                  options.from(),
                  options.seeds(),
                  options.most(),
                  result -> {
                    progress.finished(result.passed());
                    if (!result.passed()) {
                      reportFailure(result, options);
                    }
                  });
    }
    double seconds = (System.nanoTime() - begun) / 1e9;
    CoverageReport report = tally.report();
    if (options.report() || tally.seeds() >= REPORT_THRESHOLD) {
      report.faultLines().forEach(out::println);
    }
    report.invariantLines().forEach(out::println);
    boolean meetsAll =
        tally.seeds() >= COVERAGE_THRESHOLD
            && options.mutant() == null
            && options.mix().hasEverything();
    List<String> zeros = meetsAll ? report.gaps() : List.of();
    tally
        .failuresByInvariant()
        .forEach((id, seeds) -> out.println("%s failed in %d seeds".formatted(id, seeds)));
    zeros.forEach(zero -> out.println("coverage gap: " + zero));
    out.println(
        String.format(
            Locale.ROOT,
            "%d seeds, %d violations, %.1f rollouts/s",
            tally.seeds(),
            tally.failed().size(),
            tally.seeds() / seconds));
    return tally.failed().isEmpty() && zeros.isEmpty() ? 0 : 1;
  }

  /// Prints a failed seed's violation at once, and its minimized disturbances after shrinking.
  /// Other seeds keep running and printing in the meantime.
  private void reportFailure(SeedRun.Result result, SimulatorOptions options) {
    var first = result.first();
    out.println(
        "seed %d: %s at %s: %s".formatted(result.seed(), first.id(), first.at(), first.message()));
    if (result.compared().broken() && !first.id().equals(StatusWipeCheck.ID)) {
      return; // a derived scenario failed, which the seed alone cannot replay
    }
    Scenario whole = options.mix().scenario(result.seed());
    Set<Integer> needless = new Shrinker(options.safeguards()).removable(whole, first.id());
    String needed =
        whole.without(needless).disturbances().stream()
            .map(each -> "  %s%n".formatted(each))
            .collect(Collectors.joining());
    String without =
        needless.isEmpty()
            ? ""
            : " --without "
                + needless.stream().map(String::valueOf).collect(Collectors.joining(","));
    String same =
        (options.mix() == ScenarioKind.ALL ? "" : " --only " + options.mix().cliName())
            + (options.mutant() == null ? "" : " --mutant " + options.mutant().cliName());
    // Print in a single call, so that other threads' output is not interleaved.
    out.print(
        "seed %d fails with these disturbances:%n%s  replay: ./nodewright simulate --seed %d%s%s%n"
            .formatted(result.seed(), needed, result.seed(), without, same));
  }
}
