package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A NodeWright's `spec.rollout`.
@LenientJson
public record RolloutOptions(
    @JsonPropertyDescription(
            "Numbers of nodes after which a change to packages waits for approval, such as 1 or \"25%\". A percentage of the selected nodes is rounded down, but is at least one node.")
        @Nullable List<IntOrString> pauseAt,
    @JsonPropertyDescription(
            "What happens once a node has failed: the budget and policy decide (Continue, the default), no further node starts (Stop), or the nodes return to the last revision that completed (Rollback).")
        @Nullable String onFailure,
    @JsonPropertyDescription(
            "How many revisions of packages to keep. Defaults to 10. Revisions that are still in use are kept beyond this limit.")
        @Min(1)
        @Max(100)
        @Nullable Integer revisionHistoryLimit,
    @JsonPropertyDescription(
            "Pulls and validates the packages on each node before it is cordoned. Their stages then run the pulled digests, without a registry.")
        @Nullable Boolean preflight) {

  /// Options without `preflight`.
  public RolloutOptions(
      @Nullable List<IntOrString> pauseAt,
      @Nullable String onFailure,
      @Nullable Integer revisionHistoryLimit) {
    this(pauseAt, onFailure, revisionHistoryLimit, null);
  }
}
