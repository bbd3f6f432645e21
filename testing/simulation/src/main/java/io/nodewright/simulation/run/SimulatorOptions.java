package io.nodewright.simulation.run;

import io.nodewright.simulation.mutant.Safeguard;
import io.nodewright.simulation.mutant.Safeguards;
import io.nodewright.simulation.scenario.ScenarioKind;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The simulator's command-line options.
///
/// @param from the first seed
/// @param one the single seed whose timeline to print; negative for none
/// @param without ids of the disturbances to omit from that seed
/// @param report whether to print coverage counts
/// @param most the number of failing seeds after which to stop
/// @param mutant the safeguard to disable; null for none
record SimulatorOptions(
    long seeds,
    long from,
    long one,
    Set<Integer> without,
    boolean report,
    int most,
    @Nullable Safeguard mutant,
    ScenarioKind mix) {

  /// Parses the command line.
  ///
  /// @throws IllegalArgumentException with a message that names the invalid argument
  static SimulatorOptions of(List<String> arguments) {
    SimulatorOptions options =
        new SimulatorOptions(200, 0, -1, Set.of(), false, 5, null, ScenarioKind.ALL);
    for (int i = 0; i < arguments.size(); i++) {
      String name = arguments.get(i);
      if (name.equals("--report")) {
        options = options.withReport();
        continue;
      }
      if (i + 1 == arguments.size()) {
        throw new IllegalArgumentException(name + ": unknown option or missing value; see --help");
      }
      options = options.with(name, arguments.get(++i));
    }
    return options;
  }

  Safeguards safeguards() {
    return mutant == null ? Safeguards.ALL : Safeguards.without(mutant);
  }

  private SimulatorOptions withReport() {
    return new SimulatorOptions(seeds, from, one, without, true, most, mutant, mix);
  }

  private SimulatorOptions with(String name, String value) {
    return switch (name) {
      case "--seeds" ->
          new SimulatorOptions(number(name, value), from, one, without, report, most, mutant, mix);
      case "--from" ->
          new SimulatorOptions(seeds, number(name, value), one, without, report, most, mutant, mix);
      case "--seed" ->
          new SimulatorOptions(
              seeds, from, number(name, value), without, report, most, mutant, mix);
      case "--without" ->
          new SimulatorOptions(seeds, from, one, ids(value), report, most, mutant, mix);
      case "--most" ->
          new SimulatorOptions(
              seeds, from, one, without, report, (int) number(name, value), mutant, mix);
      case "--mutant" ->
          new SimulatorOptions(
              seeds,
              from,
              one,
              without,
              report,
              most,
              Safeguard.of(value)
                  .orElseThrow(
                      () -> new IllegalArgumentException("--mutant: unknown name " + value)),
              mix);
      case "--only" ->
          new SimulatorOptions(
              seeds, from, one, without, report, most, mutant, ScenarioKind.of(value));
      default -> throw new IllegalArgumentException(name + ": no such option");
    };
  }

  private static long number(String name, String value) {
    try {
      return Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(name + ": \"" + value + "\" is not a number", e);
    }
  }

  private static Set<Integer> ids(String value) {
    Set<Integer> ids = new TreeSet<>();
    for (String id : value.split(",", -1)) {
      ids.add((int) number("--without", id));
    }
    return ids;
  }
}
