package io.nodewright.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogPositionTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a log that grew, a b, a b c, 2",
    "identical lines, a a, a a a a, 2",
    "after --tail, c d, a b c d e, 4",
    "the first of two possible places, b, a b c b d, 2",
    "a line that was cut, a b, a bc d, 1",
    "a rotated log, a b, c d e, 0"
  })
  void skipsThePrintedLines(String rule, String printed, String log, long skipped) {
    assertEquals(skipped, find(printed, log), rule);
  }

  @Test
  void aLongRunOfIdenticalLinesIsCounted() {
    assertEquals(80, find("a ".repeat(80), "a ".repeat(100)));
  }

  private static long find(String printed, String log) {
    LogPosition position = new LogPosition();
    List.of(printed.strip().split(" ", -1)).forEach(position::advance);
    return position.find(more -> Stream.of(log.split(" ", -1)).takeWhile(more).forEach(_ -> {}));
  }
}
