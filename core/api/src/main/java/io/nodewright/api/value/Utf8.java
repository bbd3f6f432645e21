package io.nodewright.api.value;

/// Truncates strings by their length in UTF-8.
///
/// @deprecated an internal utility, kept only for existing programs
@Deprecated
public final class Utf8 extends io.nodewright.api.internal.Utf8 {
  private Utf8() {}
}
