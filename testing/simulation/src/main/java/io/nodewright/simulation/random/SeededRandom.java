package io.nodewright.simulation.random;

import java.time.Duration;
import java.util.List;

/// A stateless random source. Each value depends only on the seed, the topic and the keys, so
/// removing one part of a scenario leaves all other draws unchanged. Values are the same on every
/// machine.
public record SeededRandom(long seed) {

  private static final long GOLDEN = 0x9E37_79B9_7F4A_7C15L;
  private static final long FNV_OFFSET = 0xCBF2_9CE4_8422_2325L;
  private static final long FNV_PRIME = 0x100_0000_01B3L;

  /// A number from 0 (inclusive) to `range` (exclusive).
  ///
  /// @param topic names the decision being made
  /// @param keys distinguish draws within a topic: strings, numbers or enums
  public int roll(int range, String topic, Object... keys) {
    if (range < 1) {
      throw new IllegalArgumentException("range: %d; at least 1".formatted(range));
    }
    return (int) Math.floorMod(bits(topic, keys), (long) range);
  }

  /// Returns true with the given probability, from 0 to 1.
  public boolean happens(double chance, String topic, Object... keys) {
    return (bits(topic, keys) >>> 11) * 0x1.0p-53 < chance;
  }

  /// A duration in whole milliseconds.
  ///
  /// @param least inclusive
  /// @param most exclusive, unless it equals `least`
  public Duration between(Duration least, Duration most, String topic, Object... keys) {
    int width = Math.toIntExact(most.minus(least).toMillis());
    return width <= 0 ? least : least.plusMillis(roll(width, topic, keys));
  }

  public <T> T pick(List<T> of, String topic, Object... keys) {
    return of.get(roll(of.size(), topic, keys));
  }

  /// An independent source for one topic.
  public SeededRandom part(String topic, Object... keys) {
    return new SeededRandom(bits(topic, keys));
  }

  /// 64 pseudo-random bits.
  public long bits(String topic, Object... keys) {
    long hash = mixed(seed + GOLDEN);
    hash = mixed(hash ^ hashed(topic));
    for (Object key : keys) {
      long bits = key instanceof Number number ? number.longValue() * GOLDEN : hashed(text(key));
      hash = mixed(hash + GOLDEN ^ bits);
    }
    return hash;
  }

  private static String text(Object key) {
    return key instanceof Enum<?> constant ? constant.name() : key.toString();
  }

  private static long hashed(String text) {
    long hash = FNV_OFFSET;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * FNV_PRIME;
    }
    return hash;
  }

  private static long mixed(long bits) {
    long z = bits;
    z = (z ^ (z >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D0_49BB_1331_11EBL;
    return z ^ (z >>> 31);
  }
}
