package io.nodewright.operator.admission;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// Renders the mutating and validating webhook configurations.
public final class WebhookManifests {

  private WebhookManifests() {}

  /// Both configurations as YAML, without a `caBundle`.
  ///
  /// @param fullname the prefix of the configurations' names
  public static String yaml(String fullname, String namespace, String service) {
    try (InputStream template = WebhookManifests.class.getResourceAsStream("/webhooks.yaml")) {
      if (template == null) {
        throw new IllegalStateException("webhooks.yaml is not on the class path");
      }
      return new String(template.readAllBytes(), StandardCharsets.UTF_8)
          .replace("${fullname}", fullname)
          .replace("${namespace}", namespace)
          .replace("${service}", service);
    } catch (IOException e) {
      throw new UncheckedIOException("webhooks.yaml cannot be read", e);
    }
  }
}
