package io.nodewright.library;

/// An error in the definition of a package.
///
/// @param field relative to the package, such as `configMap[sysctl.conf]`
public record Problem(String field, String message) {}
