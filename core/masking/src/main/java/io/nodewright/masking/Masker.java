package io.nodewright.masking;

import java.util.BitSet;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Replaces [SensitiveForms] in text with a mask.
public final class Masker {
  public static final String MASK = "*****";

  /// The shortest beginning of a truncated string that is masked.
  private static final int MIN_BEGINNING = 6;

  /// How the agent and the operator mark the end of a shortened quotation.
  private static final Pattern TRUNCATION = Pattern.compile("\\.{3}(?!\\.)|…| \\[truncated]");

  /// Group 1 is the user and password, and group 2 the path and query: a webhook's token is there.
  private static final Pattern URL =
      Pattern.compile("://(?:([^\\s\"]{0,2048})@)?[^\\s\"'/?#\\\\]*+(?:[/?#]([^\\s\"\\\\]++))?");

  private final Fragments fragments;
  private final List<String> whole;
  private final String mask;

  /// @param evenInPart strings of which any [Fragments] are masked
  /// @param whole strings that are masked only where they are complete or truncated, because parts
  ///   of them, such as the messages in a script, must stay readable
  public Masker(Stream<String> evenInPart, Stream<String> whole, String mask) {
    this.fragments = new Fragments(evenInPart);
    this.whole = whole.filter(each -> !each.isEmpty()).distinct().toList();
    this.mask = mask;
  }

  public String mask(String text) {
    return replace(text, find(text));
  }

  /// Like [#mask], and also masks all of each URL but its scheme and host.
  public String maskWithUrls(String text) {
    BitSet found = find(text);
    for (MatchResult url : URL.matcher(text).results().toList()) {
      for (int group = 1; group <= url.groupCount(); group++) {
        if (url.group(group) != null) {
          found.set(url.start(group), url.end(group));
        }
      }
    }
    return replace(text, found);
  }

  private BitSet find(String text) {
    BitSet found = new BitSet();
    fragments.find(text, 0, text.length(), found);
    List<Integer> cuts = TRUNCATION.matcher(text).results().map(MatchResult::start).toList();
    for (String string : whole) {
      for (int at = text.indexOf(string); at >= 0; at = text.indexOf(string, at + 1)) {
        found.set(at, at + string.length());
      }
      cuts.forEach(cut -> found.set(cut - beginningBefore(cut, text, string), cut));
    }
    return found;
  }

  /// The length of the longest beginning of `string` that ends at `cut`; 0 if there is none.
  private static int beginningBefore(int cut, String text, String string) {
    for (int length = Math.min(string.length(), cut); length >= MIN_BEGINNING; length--) {
      if (text.regionMatches(cut - length, string, 0, length)) {
        return length;
      }
    }
    return 0;
  }

  private String replace(String text, BitSet found) {
    StringBuilder masked = new StringBuilder();
    int shownFrom = 0;
    for (int at = found.nextSetBit(0); at >= 0; at = found.nextSetBit(shownFrom)) {
      masked.append(text, shownFrom, at).append(mask);
      shownFrom = found.nextClearBit(at);
    }
    return masked.append(text, shownFrom, text.length()).toString();
  }
}
