package io.nodewright.systemtest.checkout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.sandbox.process.HostPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `./nodewright` on machines that lack something. Scripts stand in for the JDK and Maven.
@Tag("extended")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class LauncherTest {
  private static final String LAUNCHER = "JAVA_HOME=$HOME/jdk ./nodewright ";

  private final ScratchCheckout checkout;

  LauncherTest(@TempDir Path directory) throws IOException {
    checkout = new ScratchCheckout(directory);
    checkout.program(checkout.home + "/jdk/bin/javac", "true");
    checkout.run(
        """
        echo 'JAVA_VERSION="25"' >~/jdk/release
        mkdir -p library core/engine/{src/main,target} && touch core/engine/pom.xml
        """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "demo", "demo --once", "test", "sandbox up", "package", "release", "install"})
  void helpNeedsNothing(String command) throws IOException {
    String output = checkout.run("./nodewright " + command + " --help");

    assertTrue(output.contains("Usage: ./nodewright") && output.endsWith("exit 0\n"), output);
    assertFalse(Files.exists(checkout.home.resolve(".cache")));
  }

  @Test
  void everythingThatIsMissingIsInOneMessageWithOneCommand() throws IOException {
    checkout.remove("setpriv");

    assertEquals(
        """
        nodewright: this machine lacks maven, etcd, kubernetes-server, kubernetes-client, kubernetes-helm, setpriv.
        ./nodewright installs its own tools if it finds Python 3.10 or later with pip, or a conda client.
        Run this command, then try again:
          apt-get install python3-pip util-linux
        exit 1
        """,
        checkout.run(LAUNCHER + "demo").replace("sudo ", ""));
  }

  @ParameterizedTest
  @CsvSource({"Darwin, arm64", "Linux, aarch64"})
  void anotherPlatformRunsTheUnitTestsButNotTheDemo(String system, String machine)
      throws IOException {
    checkout.program(
        "uname", "[ $1 = -s ] && echo %s || echo %s %s".formatted(system, system, machine));
    maven(report(""));

    String demo = checkout.run(LAUNCHER + "demo");
    assertTrue(demo.endsWith("  ./nodewright simulate\nexit 1\n"), demo);
    String test = checkout.run(LAUNCHER + "test -q");
    assertTrue(test.contains("Not run: the linters") && test.endsWith("exit 0\n"), test);
    assertTrue(log().contains("-Dexcluded.test.groups=sandbox |"), log());
  }

  @Test
  void aPassingRunPrintsALineForEachModuleAndOnlyCiPrintsTheRest() throws IOException {
    maven(report("") + "echo '[INFO] --- flatten:1.7.3:flatten (default) @ nodewright-engine ---'");

    String output = checkout.run(LAUNCHER + "verify -q");

    assertTrue(
        output.contains("\n  engine        1 passed\n") && !output.contains("[INFO]"), output);
    assertTrue(log().contains("[INFO]"));
    assertTrue(checkout.run("CI=true " + LAUNCHER + "verify -q").contains("[INFO]"));
  }

  @Test
  void aFailingRunPrintsItsTestsAndCompilerFindings() throws IOException {
    maven(
        report("<failure message=\"still cordoned\"/>")
            + "echo '[WARNING] A.java:[1,1] unused'; exit 1");

    String output = checkout.run(LAUNCHER + "verify -q");

    assertTrue(output.contains("DrainTest: drains\n    still cordoned\n"), output);
    assertTrue(output.contains("A.java:[1,1] unused") && output.endsWith("exit 1\n"), output);
  }

  @ParameterizedTest
  @ValueSource(strings = {"flock", "perl"})
  void twoCommandsTakeTurnsAndBuildOnce(String locker) throws IOException {
    checkout.remove("flock");
    checkout.program(locker, "exec " + HostPrograms.path(locker) + " \"$@\"");
    // A build lasts until the other command has either begun to wait, or begun its own.
    maven(
        "echo build >>builds; until grep -q waiting output || [ $(grep -c . builds) = 2 ]; do sleep 0.1; done");

    checkout.run("for _ in 1 2; do " + LAUNCHER + "build engine 2>>output & done; wait");

    assertEquals("build\n", Files.readString(checkout.root.resolve("builds")));
  }

  @Test
  void aFullDiskIsReportedBeforeAnyDownload() throws IOException {
    checkout.program("df", "echo /dev/sda 9000000 7976000 1024000 89% /");

    String output = checkout.run(LAUNCHER + "demo");

    assertTrue(output.contains("nodewright has 1000 MB free, and needs 2000 MB"), output);
  }

  @Test
  void theUsersJavaOptionsApplyExceptForTheGarbageCollector() throws IOException {
    maven("echo options: $JAVA_TOOL_OPTIONS");

    String output =
        checkout.run("JAVA_TOOL_OPTIONS='-Da -XX:+UseG1GC -Db' " + LAUNCHER + "verify -q");

    assertTrue(log().contains("options: -Da -Db"), log());
    assertTrue(output.contains("No test matches"), output);
  }

  private void maven(String build) throws IOException {
    checkout.program(
        "mvn", "echo Apache Maven 3.9.11 \"$@\"; [ $2 != --version ] || exit 0\n" + build);
  }

  private static String report(String result) {
    return """
        mkdir -p core/engine/target/surefire-reports
        echo '<testsuite name="example.DrainTest" time="1">
          <testcase name="drains">
            %s
          </testcase>
        </testsuite>' >core/engine/target/surefire-reports/TEST-example.DrainTest.xml
        """
        .formatted(result);
  }

  private String log() throws IOException {
    return Files.readString(checkout.root.resolve("target/test.log"));
  }
}
