package io.nodewright.agent.report;

import java.util.Optional;

/// Detects a byte order mark, which some editors add and which hides `#!` from the kernel.

public final class ByteOrderMark {

  private ByteOrderMark() {}

  /// Describes the mark at the start of a file, if there is one.
  ///
  /// @param head the file's first bytes, decoded as ISO 8859-1
  public static Optional<String> describe(String head) {
    if (head.startsWith("\u00ef\u00bb\u00bf")) {
      return Optional.of("starts with a UTF-8 byte order mark");
    }
    return head.startsWith("\u00ff\u00fe") || head.startsWith("\u00fe\u00ff")
        ? Optional.of("starts with a UTF-16 byte order mark")
        : Optional.empty();
  }
}
