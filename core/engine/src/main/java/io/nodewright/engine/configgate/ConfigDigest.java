package io.nodewright.engine.configgate;

import io.nodewright.engine.lifecycle.ConfigKeyPattern;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.names.Fingerprint;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Identifies the config data that was applied to a node, as `<hash>[,<key>=<hash>]...`. The first
/// hash covers all data. Each key with a config interrupt also gets its own hash, so that the node
/// is interrupted only if one of those keys changes.
///
/// @deprecated use [io.nodewright.engine.lifecycle.ConfigChecksum]
@Deprecated
public final class ConfigDigest {
  /// Limits the size of the node annotation. A key that is not listed counts as changed.
  private static final int MAX_LISTED_KEYS = 32;

  private ConfigDigest() {}

  /// The digest to record when the `config` stage begins to run with `data`.
  public static String of(PackageSpec spec, SortedMap<String, String> data) {
    return Stream.concat(
            Stream.of(hash(data)),
            data.entrySet().stream()
                .filter(entry -> interrupts(spec, entry.getKey()))
                .limit(MAX_LISTED_KEYS)
                .map(ConfigDigest::item))
        .collect(Collectors.joining(","));
  }

  /// The hash that every digest of `data` starts with.
  public static String hash(SortedMap<String, String> data) {
    Fingerprint print = new Fingerprint();
    data.forEach(
        (key, value) -> {
          print.add(key + "=" + value.length());
          print.add(value);
        });
    return print.hex();
  }

  /// Keys with a config interrupt that were added, changed or removed since `recorded`.
  public static SortedSet<String> changedInterruptKeys(PackageSpec spec, String recorded) {
    List<String> items = List.of(recorded.split(",", -1));
    SortedSet<String> keys = new TreeSet<>(spec.configMap().keySet());
    items.stream().skip(1).forEach(item -> keys.add(item.split("=", -1)[0]));
    spec.configMap().entrySet().stream()
        .filter(entry -> items.contains(item(entry)))
        .forEach(entry -> keys.remove(entry.getKey()));
    keys.removeIf(key -> !interrupts(spec, key));
    return keys;
  }

  private static String item(Map.Entry<String, String> entry) {
    Fingerprint print = new Fingerprint();
    print.add(entry.getValue());
    return entry.getKey() + "=" + print.hex();
  }

  private static boolean interrupts(PackageSpec spec, String key) {
    return spec.configInterrupts().keySet().stream()
        .anyMatch(pattern -> ConfigKeyPattern.matches(pattern, key));
  }
}
