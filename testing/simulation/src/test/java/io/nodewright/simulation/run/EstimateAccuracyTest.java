package io.nodewright.simulation.run;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.estimate.Estimate;
import io.nodewright.simulation.run.EstimatedRollout.Sample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The estimated range contains the true end of at least four in five rollouts, and is narrow
/// enough to be of use. Tune the estimator only on seeds below 1,000, so that these stay a fair
/// test.
@Tag("slow")
class EstimateAccuracyTest {
  private static final List<Integer> PERCENTS = List.of(0, 25, 50, 75);

  @Test
  void theRangeContainsTheEnd() {
    assertAccurate("throughout", rollouts(10_000, 10).stream().flatMap(List::stream).toList());
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void itDoesSoAtEachPointOfManyRollouts() {
    List<List<Sample>> rollouts = rollouts(20_000, 150);
    assertAll(
        IntStream.range(0, PERCENTS.size())
            .mapToObj(
                i ->
                    () ->
                        assertAccurate(
                            "at " + PERCENTS.get(i) + "%",
                            rollouts.stream().map(each -> each.get(i)).toList())));
  }

  private static List<List<Sample>> rollouts(long first, int count) {
    return LongStream.range(first, first + count)
        .mapToObj(seed -> EstimatedRollout.run(seed, PERCENTS))
        .toList();
  }

  /// Skips samples taken before any node had timing history. Any other sample without an estimated
  /// range counts as a miss.
  private static void assertAccurate(String when, List<Sample> all) {
    List<Sample> samples = all.stream().filter(Sample::anyHistory).toList();
    List<Double> widths = new ArrayList<>();
    int hits = 0;
    int withWindows = 0;
    int windowHits = 0;
    for (Sample sample : samples) {
      if (sample.estimate() instanceof Estimate.Range range) {
        widths.add((double) range.max().toSeconds() / Math.max(1, range.min().toSeconds()));
        hits +=
            range.min().compareTo(sample.left()) <= 0 && sample.left().compareTo(range.max()) <= 0
                ? 1
                : 0;
        if (range.maxWindows() > 0) {
          withWindows++;
          windowHits +=
              range.minWindows() <= sample.windows() && sample.windows() <= range.maxWindows()
                  ? 1
                  : 0;
        }
      }
    }
    Collections.sort(widths);
    double median = widths.get(widths.size() / 2);
    String summary =
        "%s: end in range %d/%d, windows in range %d/%d, max/min median %.1f, p90 %.1f"
            .formatted(
                when,
                hits,
                samples.size(),
                windowHits,
                withWindows,
                median,
                widths.get(widths.size() * 9 / 10));
    System.out.println(summary);
    assertTrue(5 * hits >= 4 * samples.size(), summary);
    assertTrue(withWindows > 0 && 5 * windowHits >= 4 * withWindows, summary);
    assertTrue(median < 5, summary);
  }
}
