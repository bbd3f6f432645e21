package io.nodewright.engine.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RangeChecksTest {

  static Stream<Arguments> outOfRange() {
    Strategy.Thresholds defaults = Strategy.Thresholds.DEFAULTS;
    return Stream.of(
        row(() -> new Budget.Percent(250), "percent must be from 0 to 100, got 250"),
        row(() -> new Budget.Percent(-1), "percent must be from 0 to 100, got -1"),
        row(() -> new Budget.Count(-1), "count must be at least 0, got -1"),
        row(() -> new Strategy.Fixed(0, defaults), "initialBatch must be at least 1, got 0"),
        row(() -> new Strategy.Linear(1, 0, defaults), "delta must be at least 1, got 0"),
        row(
            () -> new Strategy.Exponential(1, 0, defaults),
            "growthFactor must be at least 1, got 0"),
        row(
            () -> new Strategy.Thresholds(101, 0, 50),
            "batchThreshold must be from 0 to 100, got 101"),
        row(
            () -> new Strategy.Thresholds(100, -1, 50),
            "failureThreshold must be at least 0, got -1"),
        row(
            () -> new Strategy.Thresholds(100, 0, 101),
            "safetyLimit must be from 0 to 100, got 101"));
  }

  private static Arguments row(Executable constructor, String message) {
    return arguments(message, constructor);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource
  void outOfRange(String message, Executable constructor) {
    assertEquals(message, assertThrows(IllegalArgumentException.class, constructor).getMessage());
  }

  @Test
  void theBoundsAreAccepted() {
    assertEquals(10, new Budget.Percent(100).ceiling(10));
    assertEquals(1, new Budget.Percent(0).ceiling(10));
    assertEquals(0, new Budget.Count(0).ceiling(10));
  }
}
