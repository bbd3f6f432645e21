package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.job.JobLayout;
import io.nodewright.engine.lifecycle.Limit;
import io.nodewright.engine.lifecycle.PackageSpec;
import java.time.Duration;
import java.util.Objects;

/// Marks a simulated package that works as `host` does: `config` installs everything, and can give
/// the second `needs-interrupt` answer. The mark is a `gracefulShutdown`, which no edit changes.
public final class LibraryMark {

  public static final Duration GRACE = Duration.ofSeconds(31);

  private LibraryMark() {}

  public static boolean on(PackageSpec spec) {
    return spec.gracefulShutdown().equals(new Limit.Given(GRACE));
  }

  static boolean on(Pod pod) {
    return Objects.equals(pod.getSpec().getTerminationGracePeriodSeconds(), GRACE.toSeconds());
  }

  /// Whether the Pod is asked for that answer.
  public static boolean answers(Pod pod) {
    return pod.getSpec().getInitContainers().getLast().getEnv().stream()
        .anyMatch(each -> each.getName().equals(JobLayout.ASK_INTERRUPT));
  }
}
