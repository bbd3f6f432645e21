package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.nodewright.api.Keys;
import java.util.Map;

/// Creates Pod templates without fabric8's builders, which deep-copy their input at every level of
/// nesting. Set the template after `JobBuilder.build()`, or the builder would deep-copy it.
final class PodTemplates {

  private PodTemplates() {}

  /// @param identity the value of the package annotation
  /// @param pod used without copying
  static PodTemplateSpec of(Map<String, String> labels, String identity, PodSpec pod) {
    return new PodTemplateSpec(
        new ObjectMetaBuilder()
            .withLabels(labels)
            .withAnnotations(Map.of(Keys.PACKAGE, identity))
            .build(),
        pod);
  }
}
