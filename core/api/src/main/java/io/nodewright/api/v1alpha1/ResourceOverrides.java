package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import org.jspecify.annotations.Nullable;

/// A package's `resources`. The quantities are strings, to preserve what the user wrote.
@LenientJson
public record ResourceOverrides(
    @JsonPropertyDescription("CPU request of each container.") @Pattern(QuantitySchema.PATTERN)
        @Nullable String cpuRequest,
    @JsonPropertyDescription("CPU limit of each container.") @Pattern(QuantitySchema.PATTERN)
        @Nullable String cpuLimit,
    @JsonPropertyDescription("Memory request of each container.") @Pattern(QuantitySchema.PATTERN)
        @Nullable String memoryRequest,
    @JsonPropertyDescription("Memory limit of each container.") @Pattern(QuantitySchema.PATTERN)
        @Nullable String memoryLimit) {}
