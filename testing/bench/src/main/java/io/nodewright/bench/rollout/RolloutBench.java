package io.nodewright.bench.rollout;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `bench rollout`: runs one scenario for each build, in a fresh cluster each time.
@Command(
    name = "rollout",
    description = "Measure a rollout on hollow nodes, with the operator's image and chart.",
    showDefaultValues = true,
    mixinStandardHelpOptions = true)
public final class RolloutBench implements Callable<Integer> {

  @Mixin private final Scenario scenario = new Scenario();

  @Option(names = "--compare", paramLabel = "COMMIT", description = "Also measure this commit.")
  private @Nullable String commit;

  @Option(
      names = "--floor",
      description = "Also measure a client that only creates and awaits the same Jobs.")
  private boolean floor;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    scenario
        .problem()
        .ifPresent(
            problem -> {
              throw new ParameterException(spec.commandLine(), problem);
            });
    ResultTable results = new ResultTable();
    try {
      run(results);
      return 0;
    } catch (IOException | IllegalStateException e) {
      System.err.println("error: " + e.getMessage());
      return 1;
    } finally {
      System.out.print(results.table());
    }
  }

  private void run(ResultTable results) throws IOException, InterruptedException {
    // Build everything first, so that an invalid commit fails before the long runs.
    OperatorBuild other = commit == null ? null : OperatorBuild.of(commit);
    OperatorBuild current = OperatorBuild.ofCheckout();
    List<Job> jobs;
    try (BenchCluster cluster = new BenchCluster(scenario, current)) {
      new OperatorRun(cluster, scenario, results.column(current.name())).measure(current);
      jobs = JobsOnlyBaseline.templates(cluster.client());
    }
    if (floor) {
      try (BenchCluster cluster = new BenchCluster(scenario, current)) {
        new JobsOnlyBaseline(cluster, jobs).measure(scenario, results.column("floor"));
      }
    }
    if (other != null) {
      try (BenchCluster cluster = new BenchCluster(scenario, other)) {
        new OperatorRun(cluster, scenario, results.column(other.name())).measure(other);
      }
    }
  }
}
