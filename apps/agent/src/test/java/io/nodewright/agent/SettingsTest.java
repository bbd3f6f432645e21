package io.nodewright.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.settings.ContainerEnvironment;
import io.nodewright.agent.settings.ResourceId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@EnabledOnOs(OS.LINUX)
class SettingsTest {

  @TempDir Path directory;

  static Stream<Arguments> badResourceIds() {
    String form = "is not <id>_<package>_<version>";
    return Stream.of(
        arguments("missing", "", form),
        arguments("only one part", "a", form),
        arguments("two parts", "a_b", form),
        arguments("empty id", "_p_1", form),
        arguments("empty package", "a__1", form),
        arguments("empty version", "a_p_", form),
        arguments(
            "a package with ..", "a_../x_1", "package \"../x\" is not a single path component"),
        arguments("a version of ..", "a_p_..", "version \"..\" is not a single path component"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("badResourceIds")
  void badResourceIdTouchesNothing(String rule, String id, String text) throws IOException {
    TestHost host = new TestHost(directory);
    host.config(PackageJson.anApplyPackage());
    List<String> before = host.snapshot();

    for (String mode : List.of("apply", "uninstall-check", "config")) {
      RunResult result = host.set("SKYHOOK_RESOURCE_ID", id).run(mode);

      assertEquals(1, result.exit());
      assertEquals("", result.stdout());
      assertEquals(1, result.errors().size(), result.stderr());
      assertTrue(result.errors().getFirst().contains(text), result.stderr());
    }
    assertEquals(before, host.snapshot());
  }

  @Test
  @DisplayName("an unset resource ID is rejected, even for an interrupt")
  void noResourceId() throws IOException {
    TestHost host = new TestHost(directory);
    host.env.remove("SKYHOOK_RESOURCE_ID");
    List<String> before = host.snapshot();

    RunResult result =
        host.runArguments("interrupt", host.root.toString(), "/pkg", "eyJ0eXBlIjoibm9fb3AifQ==");

    assertEquals(1, result.exit());
    assertEquals(before, host.snapshot());
  }

  @Test
  @DisplayName("the operator's resource ID has three parts and a numeric generation")
  void operatorsResourceId() throws AgentFailure {
    ResourceId id = ResourceId.parse("bind-mount-5f3c9d2a-12_scratch-disk_0.1.0");

    assertEquals(List.of("scratch-disk", "0.1.0"), List.of(id.packageKey(), id.version()));
    String[] parts = id.text().split("_", -1);
    assertEquals(3, parts.length);
    assertTrue(parts[0].substring(parts[0].lastIndexOf('-') + 1).matches("[0-9]+"));
  }

  @Test
  @DisplayName("an invalid boolean is treated as false, with a warning")
  void notBoolean() throws IOException {
    TestHost host = new TestHost(directory);
    host.script("a.sh", "true").script("a_check.sh", "true").config(PackageJson.anApplyPackage());

    RunResult result = host.set("SKYHOOK_AGENT_WRITE_LOGS", "yes").run("apply");

    assertEquals(0, result.exit());
    assertTrue(result.stdout().contains("SKYHOOK_AGENT_WRITE_LOGS: False\n"));
    assertTrue(
        result
            .stderr()
            .contains(
                "SKYHOOK_AGENT_WRITE_LOGS is neither true nor false: taken as false\""
                    + " value=\"yes\""),
        result.stderr());
    assertFalse(host.exists(TestHost.LOGS));
  }

  static Stream<Arguments> climbing() {
    return Stream.of(
        arguments(
            "a relative state directory escapes the host root", "SKYHOOK_ROOT_DIR", "../../x"),
        arguments(
            "an absolute state directory escapes the host root", "SKYHOOK_ROOT_DIR", "/a/../../x"),
        arguments("the log directory escapes the host root", "SKYHOOK_LOG_DIR", "/../x"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("climbing")
  void climbingRootIsRefused(String rule, String name, String value) throws IOException {
    TestHost host = new TestHost(directory);
    host.script("a.sh", "true").script("a_check.sh", "true").config(PackageJson.anApplyPackage());
    List<String> before = host.snapshot();

    RunResult result = host.set(name, value).run("apply");

    assertEquals(1, result.exit());
    assertTrue(
        result.errors().getFirst().contains(name + " \"" + value + "\" leads out of the host root"),
        result.stderr());
    assertEquals(before, host.snapshot());
    assertFalse(Files.exists(directory.resolve("x")));
  }

  static Stream<Arguments> ownEnvironment() {
    Map<String, String> image =
        Map.of(
            "JAVA_TOOL_OPTIONS",
            "-Xmx32m",
            "NODEWRIGHT_AGENT_OWN_ENV",
            "JAVA_TOOL_OPTIONS=-Xmx32m;LC_ALL=C.UTF-8",
            "LC_ALL",
            "C.UTF-8");
    return Stream.of(
        arguments(
            "a JVM variable set by the image is removed", image, Map.of(), "JAVA_TOOL_OPTIONS", ""),
        arguments("any variable that the image lists is removed", image, Map.of(), "LC_ALL", ""),
        arguments(
            "a variable that the package overrides is kept",
            image,
            Map.of("JAVA_TOOL_OPTIONS", "-Xmx1g"),
            "JAVA_TOOL_OPTIONS",
            "-Xmx1g"),
        arguments(
            "a JVM variable that only the package sets is kept",
            image,
            Map.of("CLASSPATH", "/x"),
            "CLASSPATH",
            "/x"),
        arguments(
            "without the image's list, JAVA_HOME is removed",
            Map.of("JAVA_HOME", "/j"),
            Map.of(),
            "JAVA_HOME",
            ""),
        arguments(
            "without the image's list, JDK_AOT_VM_OPTIONS is removed",
            Map.of("JDK_AOT_VM_OPTIONS", "-Xmx1g"),
            Map.of(),
            "JDK_AOT_VM_OPTIONS",
            ""),
        arguments(
            "the image's list itself is removed", image, Map.of(), "NODEWRIGHT_AGENT_OWN_ENV", ""),
        arguments(
            "the JVM's directories are removed from PATH",
            Map.of("PATH", "/opt/java/bin:/usr/bin:/opt/java"),
            Map.of(),
            "PATH",
            "/usr/bin"),
        arguments(
            "an emptied PATH gets the default",
            Map.of("PATH", "/opt/java/bin"),
            Map.of(),
            "PATH",
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"),
        arguments(
            "a directory that only shares a prefix with the JVM's stays in PATH",
            Map.of("PATH", "/opt/java-tools"),
            Map.of(),
            "PATH",
            "/opt/java-tools"),
        arguments(
            "SKYHOOK_NODE_ORDER",
            image,
            Map.of("SKYHOOK_NODE_ORDER", "3"),
            "SKYHOOK_NODE_ORDER",
            "3"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("ownEnvironment")
  void stepsSee(
      String rule,
      Map<String, String> image,
      Map<String, String> pod,
      String name,
      String expected) {
    Map<String, String> all = new LinkedHashMap<>(image);
    all.putAll(pod);

    assertEquals(expected, ContainerEnvironment.forSteps(all, "/opt/java").getOrDefault(name, ""));
  }
}
