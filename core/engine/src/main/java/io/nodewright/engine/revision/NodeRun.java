package io.nodewright.engine.revision;

import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// What one rollout of a revision did on one node.
///
/// @param updated when the run ended; until then, the time up to which its durations are counted
/// @param failed whether a stage or health check failed, even if a retry succeeded
/// @param packages the packages that ran, in order; at most [#MAX_PACKAGES]
/// @param stages the time spent in Jobs other than interrupts
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record NodeRun(
    String revisionId,
    Instant started,
    Instant updated,
    Result result,
    boolean failed,
    List<PackageStages> packages,
    Duration drain,
    Duration stages,
    Duration interrupt) {
  /// Limits the size of the node's annotation.
  public static final int MAX_PACKAGES = 8;

  /// Stands in for the last run of a node that has had none.
  public static final NodeRun NONE =
      starting("", Instant.EPOCH).end(Result.SUPERSEDED, Instant.EPOCH);

  public NodeRun {
    packages = List.copyOf(packages);
  }

  public enum Result {
    RUNNING("Running"),
    COMPLETE("Complete"),
    /// The revision was replaced, or the node was released, before the run completed.
    SUPERSEDED("Superseded");

    private final String word;

    Result(String word) {
      this.word = word;
    }

    public String word() {
      return word;
    }
  }

  /// The stages that one package version started, in order and without repeats.
  public record PackageStages(PackageRef ref, List<Stage> stages) {
    public PackageStages {
      stages = stages.stream().distinct().toList();
    }
  }

  public static NodeRun starting(String revisionId, Instant now) {
    return new NodeRun(
        revisionId,
        now,
        now,
        Result.RUNNING,
        false,
        List.of(),
        Duration.ZERO,
        Duration.ZERO,
        Duration.ZERO);
  }

  public boolean running() {
    return result == Result.RUNNING;
  }

  /// False if the node was only cordoned and drained.
  public boolean startedStage() {
    return !packages.isEmpty();
  }

  /// Whether the run started a stage of the package, or has too many packages to tell.
  public boolean mayHaveStarted(String packageName) {
    return packages.size() == MAX_PACKAGES
        || packages.stream().anyMatch(each -> each.ref().name().equals(packageName));
  }

  /// Whether the run failed, and no retry has completed it.
  public boolean failing() {
    return failed && result != Result.COMPLETE;
  }

  /// A copy that has ended with `outcome`; this run itself if it has ended already.
  public NodeRun end(Result outcome, Instant now) {
    return running() ? toBuilder().result(outcome).updated(now).build() : this;
  }

  /// A copy that lists the start of this stage.
  public NodeRun with(PackageRef ref, Stage stage) {
    List<PackageStages> all = new ArrayList<>(packages);
    if (all.size() < MAX_PACKAGES && all.stream().noneMatch(each -> each.ref().equals(ref))) {
      all.add(new PackageStages(ref, List.of()));
    }
    all.replaceAll(
        each ->
            each.ref().equals(ref)
                ? new PackageStages(
                    ref, Stream.concat(each.stages().stream(), Stream.of(stage)).toList())
                : each);
    return toBuilder().packages(all).build();
  }

  public NodeRunBuilder toBuilder() {
    return NodeRunBuilder.builder(this);
  }
}
