package io.nodewright.api.admission;

/// An admission warning, which does not reject the request.
///
/// @param rule a stable code for the rule, such as `W3`
public record Warning(String rule, String message) {}
