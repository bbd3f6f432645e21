package io.nodewright.api.pod;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.Durations;
import io.nodewright.engine.drain.PodRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Builds eviction and deletion requests, each with a UID precondition, and interprets denied
/// evictions.
public final class Evictions {

  private static final int TOO_MANY_REQUESTS = 429;
  private static final String BUDGET = "DisruptionBudget";

  private Evictions() {}

  /// The body of an eviction request.
  ///
  /// @param grace the termination grace period; negative to use the pod's own
  public static Eviction eviction(PodRef pod, Duration grace) {
    return new EvictionBuilder()
        .withNewMetadata()
        .withNamespace(pod.namespace())
        .withName(pod.name())
        .endMetadata()
        .withDeleteOptions(deletion(pod, grace))
        .build();
  }

  /// The body of a dry-run eviction, which only checks the pod's PodDisruptionBudgets.
  public static Eviction dryRun(PodRef pod) {
    Eviction eviction = eviction(pod, Duration.ofSeconds(-1));
    eviction.getDeleteOptions().setDryRun(List.of("All"));
    return eviction;
  }

  /// The body of a delete request.
  ///
  /// @param grace the termination grace period, rounded up to whole seconds; negative to use the
  ///   pod's own
  public static DeleteOptions deletion(PodRef pod, Duration grace) {
    DeleteOptionsBuilder options =
        new DeleteOptionsBuilder()
            .withApiVersion("v1")
            .withKind("DeleteOptions")
            .withNewPreconditions()
            .withUid(pod.uid())
            .endPreconditions();
    if (!grace.isNegative()) {
      options.withGracePeriodSeconds(Durations.wholeSeconds(grace));
    }
    return options.build();
  }

  /// The messages of the PodDisruptionBudgets that denied an eviction; empty if it failed for
  /// another reason.
  public static Optional<String> refusedByBudget(int code, @Nullable Status answer) {
    if (code != TOO_MANY_REQUESTS || answer == null || answer.getDetails() == null) {
      return Optional.empty();
    }
    List<String> texts =
        NullDefaults.list(answer.getDetails().getCauses()).stream()
            .filter(cause -> BUDGET.equals(cause.getReason()))
            .map(StatusCause::getMessage)
            .map(NullDefaults::text)
            .toList();
    return texts.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", texts));
  }
}
