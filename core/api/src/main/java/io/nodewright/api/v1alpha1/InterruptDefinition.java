package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A package's `interrupt`, or a value of its `configInterrupts`.
@LenientJson
public record InterruptDefinition(
    @JsonPropertyDescription("Kind of interrupt to run on the host.") @Required
        @Nullable String type,
    @JsonPropertyDescription("systemd units to restart when type is service.")
        @Nullable List<String> services,
    @JsonPropertyDescription(
            "Whether every node is drained and interrupted (Always, the default), or only those on which the package's needs-interrupt step asks for it (Required).")
        @Nullable String when) {

  /// An interrupt that always runs.
  public InterruptDefinition(@Nullable String type, @Nullable List<String> services) {
    this(type, services, null);
  }
}
