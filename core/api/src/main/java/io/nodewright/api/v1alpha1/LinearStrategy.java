package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/// A DeploymentPolicy's `linear` strategy.
@LenientJson
public record LinearStrategy(
    @JsonPropertyDescription("Size of the first batch. Defaults to 1.") @Min(1)
        @Nullable Integer initialBatch,
    @JsonPropertyDescription(
            "Added to the batch size after a success and subtracted after a failure. Defaults"
                + " to 1.")
        @Min(1)
        @Nullable Integer delta,
    @JsonPropertyDescription(
            "Percentage of a batch's nodes that must complete for the batch to succeed."
                + " Defaults to 100.")
        @Min(1)
        @Max(100)
        @Nullable Integer batchThreshold,
    @JsonPropertyDescription(
            "Number of consecutive failed batches that stops the compartment. Unset means no"
                + " threshold.")
        @Min(1)
        @Nullable Integer failureThreshold,
    @JsonPropertyDescription(
            "Percentage of finished nodes from which failures no longer stop the rollout or"
                + " shrink batches. Defaults to 50.")
        @Min(1)
        @Max(100)
        @Nullable Integer safetyLimit) {}
