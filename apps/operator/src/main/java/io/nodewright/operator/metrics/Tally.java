package io.nodewright.operator.metrics;

import java.util.EnumMap;
import java.util.Map;

/// Counts the occurrences of each constant of an enum, including zeros.
final class Tally<E extends Enum<E>> {

  private final Map<E, Integer> counts;

  Tally(Class<E> words) {
    counts = new EnumMap<>(words);
    for (E each : words.getEnumConstants()) {
      counts.put(each, 0);
    }
  }

  void add(E word) {
    counts.merge(word, 1, Integer::sum);
  }

  /// The counts, in the enum's declaration order.
  Map<E, Integer> counts() {
    return counts;
  }
}
