package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The `spec` of a DeploymentPolicy.
@LenientJson
public record DeploymentPolicySpec(
    @JsonPropertyDescription("Budget and strategy of the nodes that no compartment matches.")
        @JsonProperty("default")
        @Required
        @Nullable DefaultCompartment defaults,
    @JsonPropertyDescription("Groups of nodes that roll out independently and in parallel.")
        @Nullable List<Compartment> compartments,
    @JsonPropertyDescription(
            "Reset the batch state when a rollout completes or a package version changes.")
        @Default("true")
        @Nullable Boolean resetBatchStateOnCompletion) {}
