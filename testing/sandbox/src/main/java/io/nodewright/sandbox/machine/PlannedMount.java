package io.nodewright.sandbox.machine;

/// A bind mount of a container.
///
/// @param source the path on the node
/// @param target the path in the container
public record PlannedMount(Kind kind, String source, String target, boolean readOnly) {
  /// The required type of the source, like the type of a `hostPath` volume.
  public enum Kind {
    /// An existing directory.
    FOLDER("dir"),
    /// A directory, created if it is missing.
    FOLDER_OR_NEW("dir+"),
    /// An existing file.
    FILE("file"),
    /// A file, created if it is missing.
    FILE_OR_NEW("file+"),
    /// An existing path of any type.
    ANY("any");

    private final String word;

    Kind(String word) {
      this.word = word;
    }
  }

  /// The KIND argument of `container.sh`.
  String scriptArgument() {
    return readOnly ? kind.word + "-ro" : kind.word;
  }
}
