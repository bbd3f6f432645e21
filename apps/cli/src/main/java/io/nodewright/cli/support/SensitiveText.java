package io.nodewright.cli.support;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Masks known values and the credentials in URLs in free text. Also masks parts of a value,
/// because a message may truncate, escape or join the text that it quotes.
final class SensitiveText {
  static final String MASK = "*****";

  /// Any run of this many characters of a value is masked. Shorter values are masked only as whole
  /// words.
  private static final int FRAGMENT = 12;

  /// Shorter values would match unrelated text. The agent has the same limit.
  private static final int MIN_LENGTH = 4;

  private static final Pattern SEPARATOR = Pattern.compile("[\\s\"'`=:,;@&<>(){}\\[\\]\\\\]+");
  private static final Pattern ORDINARY = Pattern.compile("\\p{L}?\\p{Ll}*");
  private static final Pattern ASSIGNED =
      Pattern.compile("(?i)(?:[=:>]|pass\\w*|secret|token|key)[\\s\"']*+([^\\s\"',;@&<=:>]++)");

  /// Group 2 is the user and password, and group 4 the path and query: a webhook's token is there.
  private static final Pattern URL =
      Pattern.compile("(://)([^\\s\"]{0,2048}@)?([^\\s\"'/?#\\\\]*+)([/?#][^\\s\"\\\\]++)?");

  private final Set<String> values = new HashSet<>();
  private final Set<String> fragments = new HashSet<>();

  void add(String value) {
    if (value.strip().length() < MIN_LENGTH || !values.add(value)) {
      return;
    }
    value.lines().map(String::strip).forEach(this::addFragments);
    SEPARATOR
        .splitAsStream(value)
        .filter(ORDINARY.asMatchPredicate().negate())
        .forEach(this::addFragments);
    ASSIGNED.matcher(value).results().forEach(each -> addFragments(each.group(1)));
    if (value.lines().count() == 1) {
      addFragments(URLEncoder.encode(value, StandardCharsets.UTF_8));
      for (String line : List.of(value, value + "\n")) {
        addFragments(Base64.getEncoder().encodeToString(line.getBytes(StandardCharsets.UTF_8)));
      }
    }
  }

  private void addFragments(String text) {
    if (text.equals("true") || text.equals("false")) {
      return; // masking these would hide annotations such as pause
    }
    int length = Math.min(FRAGMENT, text.length());
    for (int i = 0; length >= MIN_LENGTH && i + length <= text.length(); i++) {
      fragments.add(text.substring(i, i + length));
    }
  }

  String mask(String text) {
    BitSet hidden = new BitSet();
    for (int start = 0; start < text.length(); start++) {
      int limit = Math.min(text.length(), start + FRAGMENT);
      for (int end = start + (boundary(text, start) ? MIN_LENGTH : FRAGMENT); end <= limit; end++) {
        if ((end - start == FRAGMENT || boundary(text, end))
            && fragments.contains(text.substring(start, end))) {
          hidden.set(start, end);
        }
      }
    }
    URL.matcher(text).results().forEach(url -> hideCredentials(url, hidden));
    StringBuilder masked = new StringBuilder();
    int shownFrom = 0;
    for (int i = hidden.nextSetBit(0); i >= 0; i = hidden.nextSetBit(shownFrom)) {
      masked.append(text, shownFrom, i).append(MASK);
      shownFrom = hidden.nextClearBit(i);
    }
    return masked.append(text, shownFrom, text.length()).toString();
  }

  private static void hideCredentials(MatchResult url, BitSet hidden) {
    if (url.group(2) != null) {
      hidden.set(url.start(2), url.end(2) - 1);
    }
    if (url.group(4) != null) {
      hidden.set(url.start(4) + 1, url.end(4));
    }
  }

  /// Whether a word can start or end here. That includes after an escape such as `\n`, and after a
  /// flag such as `-p`.
  private static boolean boundary(String text, int index) {
    return index == 0
        || index == text.length()
        || !Character.isLetterOrDigit(text.charAt(index - 1))
        || !Character.isLetterOrDigit(text.charAt(index))
        || (index > 1 && "\\-".indexOf(text.charAt(index - 2)) >= 0);
  }
}
