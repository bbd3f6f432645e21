package io.nodewright.api.internal;

import java.nio.charset.StandardCharsets;

/// Truncates strings whose length the API server counts in UTF-8 bytes.
public class Utf8 {

  private static final String ELLIPSIS = "…";

  protected Utf8() {}

  /// The text if it fits in `bytes`, otherwise a prefix and an ellipsis.
  public static String shorten(String text, int bytes) {
    return length(text) <= bytes ? text : cut(text, bytes - length(ELLIPSIS)) + ELLIPSIS;
  }

  /// The longest prefix that fits in `bytes`, without splitting a character.
  public static String cut(String text, int bytes) {
    int end = 0;
    int used = 0;
    while (end < text.length()) {
      int next = text.offsetByCodePoints(end, 1);
      used += length(text.substring(end, next));
      if (used > bytes) {
        return text.substring(0, end);
      }
      end = next;
    }
    return text;
  }

  private static int length(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
