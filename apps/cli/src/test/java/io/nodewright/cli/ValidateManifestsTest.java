package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ValidateManifestsTest {
  @Test
  void everyMistakeHasItsFileAndLine() {
    String[] words = {"validate", "-f", "missing.yaml", "src/test/resources/mistakes.yaml"};
    new GoldenText().add(CommandResult.of(Map.of(), words), words).matches("validate.txt");
  }

  @Test
  void theSamplesAreValid() {
    CommandResult result = CommandResult.of(Map.of(), "validate", "-f", "../../samples/resources");
    assertEquals(0, result.code(), result::toString);
  }
}
