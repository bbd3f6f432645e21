package io.nodewright.api.value;

/// Replaces null fields with defaults.
///
/// @deprecated an internal utility, kept only for existing programs
@Deprecated
public class NullDefaults extends io.nodewright.api.internal.NullDefaults {
  NullDefaults() {}
}
