package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/// A package's `uninstall` settings.
@LenientJson
public record UninstallSettings(
    @JsonPropertyDescription(
            "The package has uninstall steps. They also run when the NodeWright is deleted.")
        @Required
        @Default("false")
        @Nullable Boolean enabled,
    @JsonPropertyDescription(
            "Uninstall the package from all selected nodes. Requires enabled. Setting it back"
                + " to false reinstalls the package.")
        @Required
        @Default("false")
        @Nullable Boolean apply) {}
