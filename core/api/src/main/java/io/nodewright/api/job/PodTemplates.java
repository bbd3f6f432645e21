package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.nodewright.api.Keys;
import java.util.Map;

/// The Pod templates of Jobs, which are most of a Job. Builders copy what they are given all the
/// way down, once at each level above it; so a template is made without one, and set into the Job
/// when that is built.
final class PodTemplates {

  private PodTemplates() {}

  /// @param identity of the package, as its annotation has it
  /// @param pod belongs to the template from now on
  static PodTemplateSpec of(Map<String, String> labels, String identity, PodSpec pod) {
    return new PodTemplateSpec(
        new ObjectMetaBuilder()
            .withLabels(labels)
            .withAnnotations(Map.of(Keys.PACKAGE, identity))
            .build(),
        pod);
  }
}
