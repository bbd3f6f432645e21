package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;

/// A compartment's `strategy` in a DeploymentPolicy. Exactly one field must be set.
@LenientJson
public record PolicyStrategy(
    @JsonPropertyDescription("Every batch has initialBatch nodes.") @Nullable FixedStrategy fixed,
    @JsonPropertyDescription("The batch size grows by delta.") @Nullable LinearStrategy linear,
    @JsonPropertyDescription("The batch size is multiplied by growthFactor.")
        @Nullable ExponentialStrategy exponential) {}
