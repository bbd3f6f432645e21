package io.nodewright.api.admission;

/// One reason to reject a request.
///
/// @param rule a stable code for the rule, such as `V24`
/// @param path the field at fault, such as `spec.packages.tuning.version`
/// @param message what is wrong; clients match on parts of this text
public record Violation(String rule, String path, String message) {}
