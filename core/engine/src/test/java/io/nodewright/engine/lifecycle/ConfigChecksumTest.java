package io.nodewright.engine.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConfigChecksumTest {

  private static final List<String> PATTERNS = List.of("*.conf", "unit");

  private static SortedMap<String, String> files(int count) {
    SortedMap<String, String> data = new TreeMap<>(Map.of("unit", "1", "motd", "1"));
    IntStream.range(0, count).forEach(i -> data.put(i + ".conf", "1"));
    return data;
  }

  private static SortedSet<String> changed(
      SortedMap<String, String> before, Consumer<SortedMap<String, String>> edit) {
    SortedMap<String, String> after = new TreeMap<>(before);
    edit.accept(after);
    return ConfigChecksum.of(after, PATTERNS)
        .changedSince(ConfigChecksum.of(before, PATTERNS).digest());
  }

  @Test
  void findsAddedChangedAndRemovedKeys() {
    assertEquals(Set.of("new.conf"), changed(files(2), data -> data.put("new.conf", "1")));
    assertEquals(Set.of("motd"), changed(files(2), data -> data.put("motd", "2")));
    assertEquals(Set.of("0.conf"), changed(files(2), data -> data.remove("0.conf")));
  }

  @Test
  void staysSmallAndExactAboutInterruptsWithManyKeys() {
    assertTrue(ConfigChecksum.of(files(5_000), PATTERNS).digest().length() <= 1024);
    assertEquals(Set.of("motd"), changed(files(5_000), data -> data.put("motd", "2")));
    assertEquals(Set.of("*.conf", "motd"), changed(files(5_000), data -> data.remove("17.conf")));
    assertEquals(Set.of("unit", "motd"), changed(files(5_000), data -> data.put("unit", "2")));
  }

  @Test
  void anUnknownDigestShowsNoChange() {
    assertEquals(Set.of(), ConfigChecksum.of(files(2), PATTERNS).changedSince(""));
  }
}
