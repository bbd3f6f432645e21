package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A compartment's `batchState` in a NodeWright's status. Zero values are omitted.
@LenientJson
public record BatchStatus(
    @JsonPropertyDescription("Number of the current or next batch, starting at 1.")
        @Nullable Integer currentBatch,
    @JsonPropertyDescription("Number of consecutive failed batches.")
        @Nullable Integer consecutiveFailures,
    @JsonPropertyDescription("Nodes that completed, over all batches.")
        @Nullable Integer completedNodes,
    @JsonPropertyDescription("Nodes that failed, over all batches.") @Nullable Integer failedNodes,
    @JsonPropertyDescription("Whether the compartment is stopped.") @Nullable Boolean shouldStop,
    @JsonPropertyDescription("Size of the last evaluated batch.") @Nullable Integer lastBatchSize,
    @JsonPropertyDescription("Whether the last evaluated batch fell below batchThreshold.")
        @Nullable Boolean lastBatchFailed,
    @JsonPropertyDescription("Names of the running batch's nodes, sorted.")
        @Nullable List<String> currentBatchNodes) {}
