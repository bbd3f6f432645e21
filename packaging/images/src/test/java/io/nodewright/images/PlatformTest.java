package io.nodewright.images;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PlatformTest {
  private static final Platform AMD64 = new Platform("amd64");
  private static final Platform ARM64 = new Platform("arm64");

  static Stream<Arguments> words() {
    return Stream.of(
        Arguments.of("the default is this machine", List.of(), List.of(Platform.current())),
        Arguments.of("one", List.of("linux/arm64"), List.of(ARM64)),
        Arguments.of(
            "two, in their order", List.of("linux/arm64", "linux/amd64"), List.of(ARM64, AMD64)),
        Arguments.of("all", List.of("all"), List.of(AMD64, ARM64)),
        Arguments.of(
            "duplicates are dropped", List.of("linux/arm64", "all"), List.of(ARM64, AMD64)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("words")
  void reads(String name, List<String> words, List<Platform> expected) {
    assertEquals(expected, Platform.parse(words), name);
  }

  @Test
  @DisplayName("an unsupported platform is rejected with a list of the supported ones")
  void refuses() {
    var refused =
        assertThrows(
            IllegalArgumentException.class, () -> Platform.parse(List.of("windows/amd64")));
    assertEquals(
        "--platform: unsupported platform \"windows/amd64\"; use one of linux/amd64,"
            + " linux/arm64, or all",
        refused.getMessage());
  }
}
