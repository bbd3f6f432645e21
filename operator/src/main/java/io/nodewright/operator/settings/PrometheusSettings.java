package io.nodewright.operator.settings;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;

/// The Prometheus server that health checks query.
///
/// @param url its base URL; empty if there is none
/// @param credentials a directory with any of `token`, `username`, `password` and `ca.crt`
public record PrometheusSettings(String url, Path credentials, Duration timeout) {
  static PrometheusSettings read(Variables from) {
    return new PrometheusSettings(
        from.read("PROMETHEUS_URL", "", PrometheusSettings::parseUrl),
        from.read("PROMETHEUS_CREDENTIALS_DIR", "/var/run/secrets/prometheus", Path::of),
        from.read("PROMETHEUS_TIMEOUT", "5s", text -> Rules.duration(text, "1s", "5s")));
  }

  private static String parseUrl(String text) throws BadValue {
    if (!text.isEmpty() && !isBaseUrl(text)) {
      throw new BadValue(
          "not an HTTP(S) URL without credentials or a query",
          "a URL such as http://prometheus.monitoring:9090");
    }
    return text.replaceFirst("/+$", "");
  }

  private static boolean isBaseUrl(String text) {
    try {
      return text.matches("https?://[^@?#]+") && new URI(text).getHost() != null;
    } catch (URISyntaxException _) {
      return false;
    }
  }
}
