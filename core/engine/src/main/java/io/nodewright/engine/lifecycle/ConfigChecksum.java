package io.nodewright.engine.lifecycle;

import io.nodewright.engine.names.ByName;
import io.nodewright.engine.names.Fingerprint;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Hashes of a package's `configMap`. A node stores them as a digest, `<hash>[,<key>=<hash>]...`,
/// so that a later comparison shows which keys have changed since the node ran the package.
///
/// @param hash of all data
/// @param keys the hash of each value
/// @param patterns for each `configInterrupts` entry, the hash of the keys that it matches
public record ConfigChecksum(
    String hash, SortedMap<String, String> keys, SortedMap<String, String> patterns) {

  /// Limits the size of the node annotation. A key that the digest does not cover counts as
  /// changed.
  private static final int MAX_DIGEST = 1024;

  private static final String UNKNOWN_HASH = "0".repeat(16);

  public ConfigChecksum {
    keys = ByName.copyOf(keys);
    patterns = ByName.copyOf(patterns);
  }

  /// Hashes the data.
  ///
  /// @param patterns the keys of `configInterrupts`
  public static ConfigChecksum of(SortedMap<String, String> data, Collection<String> patterns) {
    Fingerprint all = new Fingerprint();
    SortedMap<String, String> keys = new TreeMap<>();
    data.forEach(
        (key, value) -> {
          all.add(key + "=" + value.length());
          all.add(value);
          keys.put(key, hashOf(value));
        });
    SortedMap<String, String> matched = new TreeMap<>();
    for (String pattern : patterns) {
      List<String> items =
          keys.keySet().stream()
              .filter(key -> ConfigKeyPattern.matches(pattern, key))
              .map(key -> key + "=" + keys.get(key))
              .toList();
      if (!items.isEmpty()) {
        matched.put(pattern, keys.getOrDefault(pattern, hashOf(String.join(",", items))));
      }
    }
    return new ConfigChecksum(all.hex(), keys, matched);
  }

  /// The text to store on a node. It lists a hash per key if that fits, otherwise one per pattern.
  public String digest() {
    String everyKey = listing(keys, Integer.MAX_VALUE);
    return everyKey.length() <= MAX_DIGEST ? everyKey : listing(patterns, MAX_DIGEST);
  }

  /// Whether `digest` was computed from this data.
  public boolean matches(String digest) {
    return digest.startsWith(hash);
  }

  /// Whether `digest` was computed from other data. False if it is empty, which means unknown.
  public boolean differsFrom(String digest) {
    return !digest.isEmpty() && !matches(digest);
  }

  /// The keys that were added, changed or removed since `digest`. If the digest has hashes per
  /// pattern rather than per key, the pattern is returned in place of its changed keys.
  public SortedSet<String> changedSince(String digest) {
    SortedSet<String> changed = new TreeSet<>();
    if (!differsFrom(digest)) {
      return changed;
    }
    SortedMap<String, String> before = items(digest);
    before.forEach(
        (item, value) -> {
          if (!value.equals(keys.getOrDefault(item, patterns.get(item)))) {
            changed.add(item);
          }
        });
    keys.keySet().stream().filter(key -> !covers(before, key)).forEach(changed::add);
    return changed;
  }

  /// Blanks the overall hash, so that `digest` matches no data. The per-key hashes are kept.
  static String uncertain(String digest) {
    return digest.replaceFirst("^[^,]*", UNKNOWN_HASH);
  }

  private boolean covers(SortedMap<String, String> items, String key) {
    List<String> matching =
        patterns.keySet().stream().filter(each -> ConfigKeyPattern.matches(each, key)).toList();
    return items.containsKey(key) || (!matching.isEmpty() && items.keySet().containsAll(matching));
  }

  private String listing(SortedMap<String, String> items, int limit) {
    StringBuilder text = new StringBuilder(hash);
    items.forEach(
        (item, value) -> {
          String next = "," + item + "=" + value;
          if (text.length() + next.length() <= limit) {
            text.append(next);
          }
        });
    return text.toString();
  }

  private static SortedMap<String, String> items(String digest) {
    SortedMap<String, String> items = new TreeMap<>();
    Stream.of(digest.split(",", -1))
        .map(item -> item.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> items.put(parts[0], parts[1]));
    return items;
  }

  private static String hashOf(String text) {
    Fingerprint print = new Fingerprint();
    print.add(text);
    return print.hex();
  }
}
