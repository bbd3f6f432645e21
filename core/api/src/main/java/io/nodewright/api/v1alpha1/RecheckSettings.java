package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/// A package's `recheck`.
@LenientJson
public record RecheckSettings(
    @JsonPropertyDescription("How often to check each node, such as 24h. At least 10s.") @Required
        @Nullable String every,
    @JsonPropertyDescription(
            "Whether drift is only reported (Report, the default), or the package runs again on that node (Repair).")
        @Nullable String onDrift) {}
