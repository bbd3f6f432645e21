package io.nodewright.api.value;

/// @deprecated use [NullDefaults]
@Deprecated
public final class Absent extends NullDefaults {
  private Absent() {}
}
