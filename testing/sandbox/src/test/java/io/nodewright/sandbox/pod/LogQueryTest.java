package io.nodewright.sandbox.pod;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogQueryTest {
  @ParameterizedTest
  @CsvSource({
    "'', one|two|, one|two|",
    "tailLines=1, one|two|, two|",
    "tailLines=1, one|two, two",
    "tailLines=0, one|, ''",
    "tailLines=3, one|two|, one|two|",
    "tailLines=1, '', ''",
    "tailLines=1&limitBytes=2, one|two|, tw"
  })
  void selectsPartOfTheLog(String query, String log, String expected, @TempDir Path folder)
      throws Exception {
    Path file = Files.writeString(folder.resolve("0.log"), log.replace('|', '\n'));

    assertEquals(expected.replace('|', '\n'), read(query, file, () -> true));
  }

  @Test
  void followIncludesOutputWrittenJustBeforeTheExit(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("0.log"), "first\n");
    BooleanSupplier writesAndExits =
        () -> {
          assertDoesNotThrow(() -> Files.writeString(file, "last\n", StandardOpenOption.APPEND));
          return false;
        };

    assertEquals("first\nlast\n", read("follow=true", file, writesAndExits));
  }

  @Test
  void rejectsTimeFilters() {
    assertThrows(
        IllegalArgumentException.class, () -> LogQuery.parse(URI.create("/?sinceSeconds=5")));
  }

  private static String read(String query, Path file, BooleanSupplier running) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    LogQuery.parse(URI.create("/?" + query)).copy(file, out, running);
    return out.toString(StandardCharsets.UTF_8);
  }
}
