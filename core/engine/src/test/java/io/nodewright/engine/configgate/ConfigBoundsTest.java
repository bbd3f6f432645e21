package io.nodewright.engine.configgate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigBoundsTest {

  private static boolean accepts(String key, String value) {
    return ConfigBounds.problem(new TreeMap<>(Map.of(key, value))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0x7f, 0x80, 0x7ff, 0x800, 0xffff, 0x10000})
  void countsUtf8Bytes(int codePoint) {
    String one = Character.toString(codePoint);
    String full = one + "x".repeat(ConfigBounds.MAX_BYTES - one.getBytes(UTF_8).length);
    assertTrue(accepts("k", full));
    assertFalse(accepts("k", full + "x"));
  }

  @Test
  void acceptsTheKeysThatTheApiServerDoes() {
    assertTrue(accepts("azAZ09-_.", ""));
    assertTrue(accepts("k".repeat(253), ""));
    for (String key : List.of("", ".", "..a", "a/b", "a:b", "a@b", "a[b", "a{b", "k".repeat(254))) {
      assertFalse(accepts(key, ""), key);
    }
  }
}
