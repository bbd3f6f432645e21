package io.nodewright.engine;

import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.provider.Arguments;

/// A titled scenario in a table-driven test.
public record ScenarioRow(String title, Executable scenario) {

  public static ScenarioRow row(String title, Executable scenario) {
    return new ScenarioRow(title, scenario);
  }

  /// Converts rows to the arguments of a parameterized test. The title is argument `{0}`.
  public static Stream<Arguments> table(ScenarioRow... rows) {
    return Stream.of(rows).map(row -> Arguments.of(row.title, row.scenario));
  }
}
