package io.nodewright.agent.report;

/// One `key="value"` field of a log line.
///
/// @param key in snake_case
/// @param value must never contain a secret
public record Detail(String key, String value) {

  public static Detail of(String key, String value) {
    return new Detail(key, value);
  }
}
