package io.nodewright.operator.settings;

/// The values of `LOG_LEVEL`.
public enum LogLevel {
  DEBUG,
  INFO,
  WARN,
  ERROR
}
