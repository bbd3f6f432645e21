package io.nodewright.operator.settings;

/// How much is logged.
public enum LogLevel {
  DEBUG,
  INFO,
  WARN,
  ERROR
}
