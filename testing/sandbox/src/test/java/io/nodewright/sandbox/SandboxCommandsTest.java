package io.nodewright.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SandboxCommandsTest {
  private final Path folder;
  private final StringWriter output = new StringWriter();

  SandboxCommandsTest(@TempDir Path parent) throws IOException {
    folder = Files.createDirectory(parent.resolve("my sandbox"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"up", "run", "down", "status", "kubeconfig", "metrics-url", "package"})
  void everyCommandHasHelp(String command) {
    assertPrints(0, "Usage: sandbox " + command, command + " --help");
  }

  @ParameterizedTest
  @CsvSource({
    "up --kubernetes 1.12, 2, use one of 1.30",
    "up --set a=b, 1, --set requires --operator",
    "up --nodes -1, 1, must not be negative",
    "up --package a:1=missing, 1, missing is not a directory",
    "status, 1, No sandbox is running"
  })
  void reportsMistakesBeforeStartingAnything(String command, int code, String message) {
    assertPrints(code, message, command);
    assertFalse(Files.exists(folder.resolve("logs")));
  }

  @Test
  @Tag("sandbox")
  void upRunsTheChartAndDownKeepsTheUsersFiles() throws IOException {
    Files.createFile(folder.resolve("notes.txt"));
    try {
      assertPrints(
          0,
          "export KUBECONFIG='" + folder + "/kubeconfig'",
          "up --nodes 0 --operator --set controllerManager.manager.env.copyDirRoot=/opt/elsewhere");
      assertTrue(Files.readString(folder.resolve("logs/operator.log")).contains("/opt/elsewhere"));
      assertPrints(0, "https://127.0.0.1:", "metrics-url");
      assertPrints(0, "already running", "up");
    } finally {
      assertPrints(0, "", "down");
    }
    try (Stream<Path> left = Files.list(folder)) {
      assertEquals(
          List.of(folder.resolve("logs"), folder.resolve("notes.txt")), left.sorted().toList());
    }
  }

  private void assertPrints(int code, String text, String command) {
    PrintWriter writer = new PrintWriter(output, true);
    int actual =
        SandboxMain.commands(new SandboxFolder(folder))
            .setOut(writer)
            .setErr(writer)
            .execute(command.split(" "));
    assertEquals(code, actual, output::toString);
    assertTrue(output.toString().contains(text), output::toString);
  }
}
