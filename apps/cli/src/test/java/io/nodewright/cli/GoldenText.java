package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;

/// Compares the output of command lines with a golden file. `-Dgolden.update` rewrites the files;
/// review the diff as a user-visible change.
///
/// For each command, a file has a `$` line, then stdout, then stderr with `2> ` before each line,
/// then the exit code if it is not 0.
final class GoldenText {

  private static final Path FOLDER =
      Path.of(System.getProperty("project.root", "../.."), "apps/cli/src/test/resources/golden");

  private final StringBuilder text = new StringBuilder();

  /// Appends a command line and its result.
  GoldenText add(CommandResult result, String... words) {
    text.append("$ kubectl nodewright");
    for (String word : words) {
      text.append(' ').append(word.matches("[-A-Za-z0-9_=:./,]+") ? word : "'" + word + "'");
    }
    text.append('\n').append(result.out());
    text.append(
        result.err().lines().map(line -> "2> " + line + "\n").collect(Collectors.joining()));
    if (result.code() != 0) {
      text.append("exit ").append(result.code()).append('\n');
    }
    text.append('\n');
    return this;
  }

  /// Asserts that everything added so far equals the named golden file.
  void matches(String name) {
    String printed =
        Arrays.stream(text.toString().split("\n", -1))
            .map(String::stripTrailing)
            .collect(Collectors.joining("\n"));
    Path file = FOLDER.resolve(name);
    try {
      if (System.getProperty("golden.update") != null) {
        Files.createDirectories(FOLDER);
        Files.writeString(file, printed);
      }
      assertEquals(Files.readString(file), printed);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
