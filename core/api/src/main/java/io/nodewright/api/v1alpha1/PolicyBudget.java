package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/// A compartment's `budget` in a DeploymentPolicy. Exactly one field must be set.
@LenientJson
public record PolicyBudget(
    @JsonPropertyDescription(
            "Percentage of the compartment's nodes, rounded down, but at least one node.")
        @Min(1)
        @Max(100)
        @Nullable Integer percent,
    @JsonPropertyDescription("Number of nodes.") @Min(1) @Nullable Integer count) {}
