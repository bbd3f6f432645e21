package io.nodewright.engine.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigKeyPatternTest {

  @ParameterizedTest
  @CsvSource({
    "a.conf, a.conf, true",
    "a.conf, axconf, false",
    "*.conf, .conf, true",
    "ab*ba, aba, false",
    "a*b*c, abc, true",
    "a*b*c, axc, false",
    "a*c*c, axc, false",
    "*b*b*, ab, false",
    "*b*b*, bb, true"
  })
  void matches(String pattern, String key, boolean expected) {
    assertEquals(expected, ConfigKeyPattern.matches(pattern, key));
  }
}
