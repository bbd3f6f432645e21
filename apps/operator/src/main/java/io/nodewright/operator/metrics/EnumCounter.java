package io.nodewright.operator.metrics;

import java.util.EnumMap;
import java.util.Map;

/// Counts the occurrences of each constant of an enum, including zeros.
final class EnumCounter<E extends Enum<E>> {

  private final Map<E, Integer> counts;

  EnumCounter(Class<E> type) {
    counts = new EnumMap<>(type);
    for (E each : type.getEnumConstants()) {
      counts.put(each, 0);
    }
  }

  void add(E constant) {
    counts.merge(constant, 1, Integer::sum);
  }

  /// The counts, in the enum's declaration order.
  Map<E, Integer> counts() {
    return counts;
  }
}
