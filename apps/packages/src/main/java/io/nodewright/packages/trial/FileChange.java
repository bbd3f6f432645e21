package io.nodewright.packages.trial;

import java.util.ArrayList;
import java.util.List;

/// A change to one path on the disposable host.
///
/// @param path a host path
/// @param detail a description such as `content changed`; may be empty
public record FileChange(Kind kind, String path, String detail) {

  private static final String REWRITTEN = "rewritten with the same content";

  public enum Kind {
    ADDED("+"),
    CHANGED("~"),
    REMOVED("-");

    private final String sign;

    Kind(String sign) {
      this.sign = sign;
    }

    /// The character that marks this kind in the output.
    public String sign() {
      return sign;
    }
  }

  public String line() {
    return (kind.sign + " " + path + (detail.isEmpty() ? "" : "  " + detail)).stripTrailing();
  }

  static FileChange of(String path, FileState before, FileState after) {
    if (after.kind() == FileState.Kind.GONE) {
      return new FileChange(Kind.REMOVED, shown(path, before), "");
    }
    if (before.kind() == FileState.Kind.GONE) {
      return new FileChange(Kind.ADDED, shown(path, after), described(after));
    }
    return new FileChange(Kind.CHANGED, shown(path, after), difference(before, after));
  }

  /// Whether the file was rewritten with identical content.
  boolean rewrittenUnchanged() {
    return kind == Kind.CHANGED && detail.equals(REWRITTEN);
  }

  private static String shown(String path, FileState entry) {
    return switch (entry.kind()) {
      case FOLDER, RECREATED_FOLDER -> path + "/";
      case FILE, LINK, OTHER, GONE -> path;
    };
  }

  private static String described(FileState entry) {
    return switch (entry.kind()) {
      case FILE ->
          entry.size() + (entry.size() == 1 ? " byte, mode " : " bytes, mode ") + entry.mode();
      case FOLDER, RECREATED_FOLDER -> "mode " + entry.mode();
      case LINK -> "-> " + entry.content();
      case OTHER -> "special file";
      case GONE -> "";
    };
  }

  private static String difference(FileState before, FileState after) {
    if (before.kind() != after.kind()) {
      return "was a " + word(before.kind()) + ", is a " + word(after.kind());
    }
    List<String> parts = new ArrayList<>();
    if (!before.content().equals(after.content())) {
      parts.add(
          after.kind() == FileState.Kind.LINK
              ? before.content() + " -> " + after.content()
              : "content changed");
    }
    if (!before.mode().equals(after.mode())) {
      parts.add("mode " + before.mode() + ", then " + after.mode());
    }
    if (!before.owner().equals(after.owner())) {
      parts.add("owner " + before.owner() + ", then " + after.owner());
    }
    return parts.isEmpty() ? REWRITTEN : String.join("; ", parts);
  }

  private static String word(FileState.Kind kind) {
    return switch (kind) {
      case FILE -> "file";
      case FOLDER -> "folder";
      case RECREATED_FOLDER -> "recreated folder";
      case LINK -> "link";
      case OTHER -> "special file";
      case GONE -> "nothing";
    };
  }
}
