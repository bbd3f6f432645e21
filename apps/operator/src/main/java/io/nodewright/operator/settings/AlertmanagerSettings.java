package io.nodewright.operator.settings;

import java.nio.file.Path;
import java.util.Map;

/// The Alertmanager in which MaintenancePolicies create silences.
///
/// @param url its base URL; empty if none is configured
/// @param credentials a directory with the same files as for [PrometheusSettings]
/// @param headers sent with every request
public record AlertmanagerSettings(String url, Path credentials, Map<String, String> headers) {
  /// The message for a MaintenancePolicy that sets `spec.silence` while `url` is empty.
  public static final String NOT_CONFIGURED =
      "no Alertmanager is configured; set the Helm value controllerManager.manager.env.alertmanagerUrl";

  public AlertmanagerSettings {
    headers = Map.copyOf(headers);
  }

  public boolean configured() {
    return !url.isEmpty();
  }

  static AlertmanagerSettings read(EnvironmentReader from) {
    return new AlertmanagerSettings(
        from.read(
            "ALERTMANAGER_URL",
            "",
            text -> SettingParsers.baseUrl(text, "http://alertmanager.monitoring:9093"),
            SettingParsers::redactUrl),
        from.read("ALERTMANAGER_CREDENTIALS_DIR", "/var/run/secrets/alertmanager", Path::of),
        from.read("ALERTMANAGER_HEADERS", "", HttpHeaderParser::parse, HttpHeaderParser::redact));
  }
}
