package io.nodewright.api.admission;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.PackageDefinition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Rejects a `configMap` that Kubernetes would not store, which would stall the rollout.
final class ConfigSizeRule implements NodeWrightRule {

  private static final int MAX_BYTES = 1 << 20;

  @Override
  public List<Violation> violations(NodeWrightWrite write) {
    List<Violation> found = new ArrayList<>();
    for (var entry : write.packages().entrySet()) {
      long size = size(entry.getValue());
      // Accept an oversized configMap that is already stored, as long as it does not grow.
      if (size > Math.max(MAX_BYTES, size(write.storedPackages().get(entry.getKey())))) {
        found.add(
            new Violation(
                "ConfigMapSize",
                "spec.packages." + entry.getKey() + ".configMap",
                "configMap is too large: %d bytes, limit 1 MiB; put large files in the package image"
                    .formatted(size)));
      }
    }
    return found;
  }

  private static long size(@Nullable PackageDefinition definition) {
    return definition == null
        ? 0
        : NullDefaults.map(definition.configMap()).values().stream()
            .mapToLong(value -> NullDefaults.text(value).getBytes(StandardCharsets.UTF_8).length)
            .sum();
  }
}
