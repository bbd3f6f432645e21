package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/// A NodeWright's `spec.interruptionBudget`. At most one field may be set.
@LenientJson
public record InterruptionBudget(
    @JsonPropertyDescription(
            "Percentage of the selected nodes, rounded down, but at least one node.")
        @Min(0)
        @Max(100)
        @Nullable Integer percent,
    @JsonPropertyDescription("Number of nodes; 0 admits no node.") @Min(0)
        @Nullable Integer count) {}
