package io.nodewright.engine.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The order of versions decides whether a node runs `upgrade` or `apply`.
class VersionTest {

  private static final List<String> ASCENDING =
      List.of(
          "0.9.9",
          "1.0.0-0",
          "1.0.0-2",
          "1.0.0-10",
          "1.0.0-A",
          "1.0.0-Z",
          "1.0.0-a",
          "1.0.0-rc",
          "1.0.0-rc.9",
          "1.0.0-rc.10",
          "1.0.0-rc.x",
          "1.0.0-z-9",
          "1.0.0",
          "1.0.9",
          "1.0.10",
          "1.9",
          "1.10",
          "v2");

  @Test
  void ordersEveryPair() {
    for (int i = 0; i < ASCENDING.size(); i++) {
      for (int k = 0; k < ASCENDING.size(); k++) {
        String left = ASCENDING.get(i);
        String right = ASCENDING.get(k);
        assertEquals(i < k, Version.lower(left, right), left + " < " + right);
        assertEquals(
            i == k, Version.parse(left).equals(Version.parse(right)), left + " = " + right);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "v1.0", "1.0.0+007", "1.0.0+build-1.x"})
  void ignoresPrefixAndBuildMetadata(String text) {
    assertEquals(Version.parse("1.0.0"), Version.parse(text));
    assertEquals(Version.parse("1.0.0").hashCode(), Version.parse(text).hashCode());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "latest",
        "1.x",
        "01.0.0",
        "1.0.0.0",
        "1.0-rc",
        "1+b",
        "1.0.0-",
        "1.0.0-01",
        "1.0.0-a_b",
        "1.0.0+",
        "1.0.0+a..b"
      })
  void anInvalidVersionIsNeitherLowerNorHigher(String text) {
    assertEquals(Optional.empty(), Version.parse(text));
    assertFalse(Version.lower(text, "9.0.0"));
    assertFalse(Version.lower("0.0.1", text));
  }
}
