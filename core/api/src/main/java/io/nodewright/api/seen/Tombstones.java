package io.nodewright.api.seen;

/// Remembers recently deleted objects.
///
/// @deprecated an internal utility, kept only for existing programs
@Deprecated
public class Tombstones extends io.nodewright.api.internal.Tombstones {}
