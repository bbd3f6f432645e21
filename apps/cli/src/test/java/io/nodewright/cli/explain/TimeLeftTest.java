package io.nodewright.cli.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.estimate.Estimate;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeLeftTest {
  @ParameterizedTest(name = "{4}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      PT4S     | PT61S    | 0 | 0 | 0s to 1m10s
      PT20M50S | PT61M    | 1 | 1 | 20m to 1h10m, in 1 maintenance window
      PT25H50M | PT71H10M | 2 | 3 | 1d1h to 3d, in 2 to 3 maintenance windows
      """)
  void aRangeIsRoundedOutwards(Duration min, Duration max, int fewest, int most, String expected) {
    assertEquals(
        Optional.of(expected),
        new TimeLeft(new Estimate.Range(min, max, fewest, most, 3, false, false)).range());
  }
}
