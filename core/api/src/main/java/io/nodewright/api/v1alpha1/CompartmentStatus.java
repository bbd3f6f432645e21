package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/// A value of a NodeWright's `status.compartmentStatuses`.
@LenientJson
public record CompartmentStatus(
    @JsonPropertyDescription("Number of nodes in the compartment.") @Required
        @Nullable Integer matched,
    @JsonPropertyDescription("The compartment's budget, as a number of nodes.") @Required
        @Nullable Integer ceiling,
    @JsonPropertyDescription("Nodes in progress.") @Required @Nullable Integer inProgress,
    @JsonPropertyDescription("Complete nodes.") @Required @Nullable Integer completed,
    @JsonPropertyDescription("Percentage of nodes that are complete.") @Required
        @Nullable Integer progressPercent,
    @JsonPropertyDescription("Batch progress. Absent if the compartment has no strategy.")
        @Nullable BatchStatus batchState) {}
