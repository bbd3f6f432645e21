package io.nodewright.bench.rollout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The table of measurements, with a column for each run.
final class ResultTable {

  private final List<String> columns = new ArrayList<>();
  private final Map<String, Map<String, Double>> rows = new LinkedHashMap<>();

  /// Receives one run's measurements.
  interface Column {
    void put(String figure, double value);
  }

  Column column(String name) {
    columns.add(name);
    return (figure, value) -> rows.computeIfAbsent(figure, _ -> new HashMap<>()).put(name, value);
  }

  String table() {
    StringBuilder table = new StringBuilder(rows.isEmpty() ? "" : line("", name -> name));
    rows.forEach((figure, values) -> table.append(line(figure, name -> cell(values.get(name)))));
    return table.toString();
  }

  private String line(String title, UnaryOperator<String> cell) {
    return columns.stream()
        .map(name -> "%12s".formatted(cell.apply(name)))
        .collect(Collectors.joining("", "%-44s".formatted(title), "\n"));
  }

  private static String cell(@Nullable Double value) {
    return value == null ? "-" : String.format(Locale.ROOT, "%.1f", value);
  }
}
