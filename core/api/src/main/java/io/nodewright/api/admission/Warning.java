package io.nodewright.api.admission;

/// An admission warning, which does not reject the request.
///
/// @param rule a stable code for the rule, such as `W3`
/// @param path the field that it is about, or "" for the whole object
public record Warning(String rule, String message, String path) {
  public Warning(String rule, String message) {
    this(rule, message, "");
  }
}
