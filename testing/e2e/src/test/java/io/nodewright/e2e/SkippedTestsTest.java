package io.nodewright.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `tools/skipped-tests`, which keeps CI from passing on tests that did not run.
@EnabledOnOs(OS.LINUX)
class SkippedTestsTest {
  @TempDir private Path root = Path.of("");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<skipped message=\"needs root\"/>",
        "<skipped type=\"Aborted\"><![CDATA[Aborted: Assumption failed: needs root\n]]></skipped>"
      })
  void aSkipIsListedAndFailsOnlyInCi(String result) throws IOException {
    assertTrue(check(result, "CI=").endsWith("1 needs root\n      in HostTest\n"));

    IOException failure = assertThrows(IOException.class, () -> check(result, "CI=true"));
    assertTrue(failure.toString().contains("A skipped test is a failure in CI."));
  }

  @Test
  void aRunWithoutSkipsPasses() throws IOException {
    assertEquals("", check("", "CI=true"));
  }

  private String check(String result, String variable) throws IOException {
    Path reports = Files.createDirectories(root.resolve("my module/target/surefire-reports"));
    Files.writeString(
        reports.resolve("TEST-example.HostTest.xml"),
        "<testcase>\n  " + result + "\n</testcase>\n");
    String script = System.getProperty("project.root") + "/tools/skipped-tests";
    return new ChildProcess(List.of("env", variable, script, root.toString())).run();
  }
}
