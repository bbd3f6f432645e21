package io.nodewright.operator.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// The Prometheus server that health checks query.
///
/// @param url its base URL; empty if none is configured
/// @param credentials a directory with any of `token`, `username`, `password`, `ca.crt`, `tls.crt`
///   and `tls.key`
/// @param timeout per query
/// @param headers sent with every query
public record PrometheusSettings(
    String url, Path credentials, Duration timeout, SortedMap<String, String> headers) {

  public PrometheusSettings {
    headers = Collections.unmodifiableSortedMap(new TreeMap<>(headers));
  }

  /// A server that needs no extra headers.
  public PrometheusSettings(String url, Path credentials, Duration timeout) {
    this(url, credentials, timeout, new TreeMap<>());
  }

  static PrometheusSettings read(EnvironmentReader from) {
    return new PrometheusSettings(
        from.read(
            "PROMETHEUS_URL",
            "",
            text -> SettingParsers.baseUrl(text, "http://prometheus.monitoring:9090"),
            SettingParsers::redactUrl),
        from.read("PROMETHEUS_CREDENTIALS_DIR", "/var/run/secrets/prometheus", Path::of),
        from.read("PROMETHEUS_TIMEOUT", "5s", text -> SettingParsers.duration(text, "1s", "5s")),
        from.read("PROMETHEUS_HEADERS", "", HttpHeaderParser::parse, HttpHeaderParser::redact));
  }
}
