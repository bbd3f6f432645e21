package io.nodewright.engine;

import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.provider.Arguments;

/// A titled scenario in a table-driven test.
public record Row(String rule, Executable scenario) {

  public static Row row(String rule, Executable scenario) {
    return new Row(rule, scenario);
  }

  /// Converts rows to the arguments of a parameterized test. The title is argument `{0}`.
  public static Stream<Arguments> table(Row... rows) {
    return Stream.of(rows).map(row -> Arguments.of(row.rule, row.scenario));
  }
}
