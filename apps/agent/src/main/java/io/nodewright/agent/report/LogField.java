package io.nodewright.agent.report;

/// One `key="value"` field of a log line.
///
/// @param key in snake_case
/// @param value must never contain a secret
public record LogField(String key, String value) {

  public static LogField of(String key, String value) {
    return new LogField(key, value);
  }
}
