package io.nodewright.api.value;

/// Replaces null fields with defaults. This is the former name of [NullDefaults].
///
/// @deprecated an internal utility, kept only for existing programs
@Deprecated
public final class Absent extends NullDefaults {
  private Absent() {}
}
