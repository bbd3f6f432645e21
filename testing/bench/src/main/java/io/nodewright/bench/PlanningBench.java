package io.nodewright.bench;

import io.nodewright.bench.PlanningRound.Change;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs the [PlanningRound] benchmark with JMH. It does not fork, so this JVM's flags apply.
@Command(
    name = "planning",
    description =
        "Measure planning for 10 NodeWrights, with unchanged and with changed nodes. The"
            + " last line gives both medians in milliseconds.",
    mixinStandardHelpOptions = true)
final class PlanningBench implements Callable<Integer> {

  @Option(names = "--nodes", defaultValue = "10000", description = "Number of nodes.")
  private int nodes;

  @Option(names = "--quick", description = "Run fewer iterations for a rough result.")
  private boolean quick;

  @Override
  public Integer call() throws RunnerException {
    int warmUp = quick ? 3 : 20;
    int rounds = quick ? 5 : 30;
    Options options =
        new OptionsBuilder()
            .include(PlanningRound.class.getName())
            .param("nodes", Integer.toString(nodes))
            .warmupIterations(warmUp)
            .measurementIterations(rounds)
            .forks(0)
            .verbosity(VerboseMode.SILENT)
            .build();
    Map<Change, MedianTimes> took = new EnumMap<>(Change.class);
    Collection<RunResult> results = new Runner(options).run();
    for (RunResult result : results) {
      took.put(Change.valueOf(result.getParams().getParam("change")), MedianTimes.of(result));
    }
    MedianTimes none = Objects.requireNonNull(took.get(Change.NONE));
    MedianTimes one = Objects.requireNonNull(took.get(Change.ONE));
    MedianTimes all = Objects.requireNonNull(took.get(Change.ALL));
    System.out.printf(
        Locale.ROOT,
        "%d nodes, %d NodeWrights, %d rounds after %d to warm up; CPU time: none changed"
            + " %.1f ms, one %.1f ms, all %.1f ms; wall time: one %.1f ms%n",
        nodes,
        PlanningFleet.NODE_WRIGHTS,
        rounds,
        warmUp,
        none.processor(),
        one.processor(),
        all.processor(),
        one.clock());
    System.out.printf(Locale.ROOT, "unchanged=%.1f changed=%.1f%n", none.clock(), all.clock());
    return 0;
  }

  /// The median duration of one planning round, in milliseconds.
  ///
  /// @param clock wall time
  /// @param processor CPU time
  private record MedianTimes(double clock, double processor) {
    static MedianTimes of(RunResult result) {
      return new MedianTimes(
          median(result.getPrimaryResult()),
          median(Objects.requireNonNull(result.getSecondaryResults().get("processor"))));
    }

    private static double median(Result<?> result) {
      return result.getStatistics().getPercentile(50);
    }
  }
}
