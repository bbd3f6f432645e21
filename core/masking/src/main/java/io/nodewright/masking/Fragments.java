package io.nodewright.masking;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Finds parts of known strings in text, because a message may truncate, wrap or join what it
/// quotes. A string of up to [#LENGTH] characters must occur whole.
///
/// Only hashes are kept, so that a large Secret fits in the agent's heap and a search allocates
/// nothing.
public final class Fragments {

  /// Any run of this many characters of a string is found.
  public static final int LENGTH = 12;

  /// How many characters before a match can decide whether it counts.
  public static final int LOOK_BEHIND = 2;

  /// Shorter strings of letters count only as whole words.
  private static final int MIN_INSIDE_WORD = 6;

  private static final int SHORTEST = SensitiveForms.MIN_SECRET;
  private static final int FILTER_BITS = 20;

  private final long[] hashes;

  /// The hashes of the fragments' first characters, which rule out most positions quickly.
  private final BitSet starts = new BitSet();

  public Fragments(Stream<String> strings) {
    hashes = strings.filter(each -> each.length() >= SHORTEST).flatMapToLong(this::add).toArray();
    Arrays.sort(hashes);
  }

  private LongStream add(String string) {
    int length = Math.min(LENGTH, string.length());
    for (int at = 0; at + length <= string.length(); at++) {
      starts.set(filter(string, at));
    }
    return IntStream.rangeClosed(0, string.length() - length)
        .mapToLong(at -> hash(string, at, at + length));
  }

  public boolean isEmpty() {
    return hashes.length == 0;
  }

  /// Sets in `found` the characters of each match that starts at or after `from`, and before `to`.
  public void find(CharSequence text, int from, int to, BitSet found) {
    for (int start = from; start < to && start + SHORTEST <= text.length(); start++) {
      if (starts.get(filter(text, start))) {
        for (int end = start + SHORTEST; end <= Math.min(text.length(), start + LENGTH); end++) {
          if (Arrays.binarySearch(hashes, hash(text, start, end)) >= 0
              && !partOfAWord(text, start, end)) {
            found.set(start, end);
          }
        }
      }
    }
  }

  /// A word can also start after an escape such as `\n`, and after a flag such as `-p`.
  private static boolean partOfAWord(CharSequence text, int start, int end) {
    boolean continued = end < text.length() && Character.isLetter(text.charAt(end));
    boolean preceded =
        start > 0
            && Character.isLetter(text.charAt(start - 1))
            && (start < LOOK_BEHIND || "\\-".indexOf(text.charAt(start - LOOK_BEHIND)) < 0);
    return end - start < MIN_INSIDE_WORD
        && (preceded || continued)
        && IntStream.range(start, end).allMatch(at -> Character.isLetter(text.charAt(at)));
  }

  private static int filter(CharSequence text, int start) {
    return (int) (hash(text, start, start + SHORTEST) >>> (Long.SIZE - FILTER_BITS));
  }

  private static long hash(CharSequence text, int start, int end) {
    long hash = 1;
    for (int at = start; at < end; at++) {
      hash = (Long.rotateLeft(hash, 31) ^ text.charAt(at)) * 0x9E3779B97F4A7C15L;
    }
    return hash;
  }
}
