package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/// A DeploymentPolicy's `spec.default`.
@LenientJson
public record DefaultCompartment(
    @JsonPropertyDescription(
            "Batch size when no strategy is set. Does not cap a strategy. Either count or"
                + " percent is required.")
        @Nullable PolicyBudget budget,
    @JsonPropertyDescription(
            "Batch sizes and failure handling. Set one of fixed, linear and exponential.")
        @Nullable PolicyStrategy strategy) {}
