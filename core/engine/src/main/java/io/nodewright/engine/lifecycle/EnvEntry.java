package io.nodewright.engine.lifecycle;

/// One environment variable of a package. The engine does not interpret its value or source.
///
/// @param definition the whole entry in canonical form, so that definitions can be compared as
///   strings
public record EnvEntry(String name, String definition) {}
