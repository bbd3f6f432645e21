package io.nodewright.api.value;

/// The former name of [NullDefaults].
///
/// @deprecated use [NullDefaults]
@Deprecated
public final class Absent extends NullDefaults {
  private Absent() {}
}
