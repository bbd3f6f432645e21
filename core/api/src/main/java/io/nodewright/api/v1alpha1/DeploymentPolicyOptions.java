package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import org.jspecify.annotations.Nullable;

/// `spec.deploymentPolicyOptions` as stored. The object's presence alone sets the override, by the
/// schema's default.
@Stored
public record DeploymentPolicyOptions(
    @JsonPropertyDescription(
            "Reset the batch state when a rollout completes or a package version changes.")
        @Default("true")
        @Nullable Boolean resetBatchStateOnCompletion) {}
