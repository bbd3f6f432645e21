package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LabelSelector;
import org.jspecify.annotations.Nullable;

/// An item of a DeploymentPolicy's `spec.compartments`.
@LenientJson
public record Compartment(
    @JsonPropertyDescription("Name of the compartment. Must be unique in the policy.")
        @Required
        @Size(min = 1)
        @Nullable String name,
    @JsonPropertyDescription(
            "Selects the compartment's nodes. An empty selector matches every node.")
        @Required
        @Nullable LabelSelector selector,
    @JsonPropertyDescription(
            "Batch size when no strategy is set. Does not cap a strategy. Set either count or"
                + " percent.")
        @Required
        @Nullable PolicyBudget budget,
    @JsonPropertyDescription(
            "Batch sizes and failure handling. Set one of fixed, linear and exponential.")
        @Nullable PolicyStrategy strategy) {}
