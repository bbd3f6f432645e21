package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import org.jspecify.annotations.Nullable;

/// A NodeWright's `spec.deploymentPolicyOptions`. Even an empty object overrides the
/// DeploymentPolicy, because the schema defaults `resetBatchStateOnCompletion` to true.
@LenientJson
public record DeploymentPolicyOptions(
    @JsonPropertyDescription(
            "Reset the batch state when a rollout completes or a package version changes.")
        @Default("true")
        @Nullable Boolean resetBatchStateOnCompletion) {}
