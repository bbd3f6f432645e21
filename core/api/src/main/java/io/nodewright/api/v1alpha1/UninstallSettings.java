package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import org.jspecify.annotations.Nullable;

/// A package's `uninstall` settings.
@LenientJson
public record UninstallSettings(
    @JsonPropertyDescription(
            "The package has uninstall steps. They also run when the NodeWright is deleted.")
        @Default("false")
        @Nullable Boolean enabled,
    @JsonPropertyDescription(
            "Uninstall the package from all selected nodes. Requires enabled. Setting it back"
                + " to false reinstalls the package.")
        @Default("false")
        @Nullable Boolean apply) {}
