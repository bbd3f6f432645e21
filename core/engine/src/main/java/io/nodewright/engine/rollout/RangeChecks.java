package io.nodewright.engine.rollout;

final class RangeChecks {
  private RangeChecks() {}

  static void atLeast(String name, int value, int min) {
    if (value < min) {
      throw new IllegalArgumentException(
          "%s must be at least %d, got %d".formatted(name, min, value));
    }
  }

  static void percent(String name, int value) {
    if (value < 0 || value > 100) {
      throw new IllegalArgumentException("%s must be from 0 to 100, got %d".formatted(name, value));
    }
  }
}
