package io.nodewright.api.node;

import io.nodewright.engine.rollout.Taint;

/// One operation of a JSON Patch (RFC 6902). Paths are JSON pointers.
public sealed interface PatchOperation {

  /// Tests that the value at the path equals this string.
  record Test(String path, String text) implements PatchOperation {}

  /// Tests that the value at the path is `true`.
  record TestOn(String path) implements PatchOperation {}

  /// Tests that the path has no value. On the API server, this passes only if the parent exists.
  record TestAbsent(String path) implements PatchOperation {}

  /// Adds an empty object. It would replace an existing one, so it must follow [TestAbsent].
  record AddMap(String path) implements PatchOperation {}

  /// Adds a string field.
  record Add(String path, String text) implements PatchOperation {}

  /// Replaces the value of an existing string field.
  record Replace(String path, String text) implements PatchOperation {}

  /// Sets a field to `true`, whether or not it exists.
  record SwitchOn(String path) implements PatchOperation {}

  /// Appends a taint to the list at the path, or creates the list. Creating would overwrite an
  /// existing list, so precede it with [TestAbsent].
  ///
  /// @param append whether the list exists
  record AddTaint(String path, Taint taint, boolean append) implements PatchOperation {}

  /// Removes an existing field or list element.
  record Remove(String path) implements PatchOperation {}
}
