package io.nodewright.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Tests `tools/test-summary`, which ends every test run.
@EnabledOnOs(OS.LINUX)
class TestSummaryTest {
  @TempDir private Path root = Path.of("");

  @Test
  void countsPassedAndSkippedTests() throws IOException {
    report(
        """
        <testsuite name="example.HostTest" time="1">
          <testcase name="passes"/>
          <testcase name="needsRoot">
            <skipped message="needs root"/>
          </testcase>
        </testsuite>
        """);

    assertEquals("1 passed, 0 failed, 1 skipped\nexit 0\n", summary());
  }

  @Test
  void namesEachFailureAndTheCommandThatRunsItsClass() throws IOException {
    report(
        """
        <testsuite name="example.HostTest" time="1">
          <testcase name="reads &quot;a&quot; &amp; b">
            <failure message="expected: &lt;1&gt;" type="AssertionFailedError"/>
          </testcase>
          <testcase name="throws">
            <error type="java.io.EOFException"/>
          </testcase>
        </testsuite>
        """);

    assertEquals(
        """
        Failed tests:
          HostTest: reads "a" & b
            expected: <1>
          HostTest: throws
            java.io.EOFException
        To run a class again:
          ./nodewright test HostTest
        0 passed, 2 failed, 0 skipped
        exit 1
        """,
        summary());
  }

  @Test
  void aRunWithoutTestsFails() throws IOException {
    assertEquals("0 passed, 0 failed, 0 skipped\nexit 1\n", summary());
  }

  private void report(String xml) throws IOException {
    Path reports = Files.createDirectories(root.resolve("my module/target/surefire-reports"));
    Files.writeString(reports.resolve("TEST-example.HostTest.xml"), xml);
  }

  private String summary() throws IOException {
    String script = System.getProperty("project.root") + "/tools/test-summary";
    return new ChildProcess(
            List.of("sh", "-c", "\"$@\"; echo exit $?", "sh", script, root.toString()))
        .run();
  }
}
