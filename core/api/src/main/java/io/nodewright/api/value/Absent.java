package io.nodewright.api.value;

/// Replaces null fields with defaults. This is the former name of [NullDefaults].
///
/// @deprecated use [NullDefaults]
@Deprecated
public final class Absent extends NullDefaults {
  private Absent() {}
}
