package io.nodewright.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuntimeVersionLoggerTest {
  @ParameterizedTest
  @CsvSource({"2026-10-21, false", "2026-10-22, true"})
  void warnsAboutARuntimeOlderThanSixMonths(LocalDate today, boolean warns) {
    assertEquals(
        warns,
        RuntimeVersionLogger.warning(LocalDate.of(2026, 4, 21), "2026a", today)
            .filter(each -> each.contains("2026a"))
            .isPresent());
  }
}
