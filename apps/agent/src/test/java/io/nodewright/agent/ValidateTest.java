package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aCheck;
import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.PackageJson.anApplyPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class ValidateTest {

  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aPackageDirectory() throws IOException {
    host = new TestHost(directory);
    host.env.clear(); // validate needs no environment
    host.script("a.sh", "echo ran").script("a_check.sh", "true").config(anApplyPackage());
  }

  private RunResult validate(String... options) {
    String[] words =
        Stream.concat(Stream.of("validate", copy()), Stream.of(options)).toArray(String[]::new);
    return host.runArguments(words);
  }

  private String copy() {
    return host.path(TestHost.COPY).toString();
  }

  @ParameterizedTest(name = "the sample {0} has no findings")
  @ValueSource(strings = {"motd", "sysctl-lite", "kernel-modules"})
  void samples(String name) {
    Path sample = Path.of(System.getProperty("project.root", "../.."), "samples/packages", name);

    assertEquals(new RunResult(0, "", ""), host.runArguments("validate", sample.toString()));
    assertEquals(
        new RunResult(0, "[]\n", ""),
        host.runArguments("validate", "--json", "--strict", sample + "/config.json"));
  }

  static Stream<Arguments> badConfigs() {
    return ManifestTest.refused();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("badConfigs")
  void isRefused(String rule, String json, String text) throws IOException {
    host.config(json);
    List<String> before = host.snapshot();

    RunResult result = validate();

    assertEquals(1, result.exit());
    assertEquals("", result.stderr());
    String found =
        text.replaceFirst("^config.json does not fit schema v1: ", "")
            .replaceFirst("^config.json: ", "");
    assertTrue(
        result
            .stdout()
            .lines()
            .anyMatch(line -> line.startsWith("ERROR /") && line.contains(found)),
        result.stdout());
    assertEquals(before, host.snapshot());
  }

  @Test
  @DisplayName("each schema error is printed on its own line")
  void everyFinding() throws IOException {
    host.config(
        anApplyPackage()
            .without("package_name")
            .with("more", "1")
            .steps("apply", aStep("a.sh").without("on_host").codes("")));

    assertEquals(
        """
        ERROR /: required property "package_name" is missing
        WARN /more: unknown field, ignored
        ERROR /modes/apply/0: required property "on_host" is missing
        ERROR /modes/apply/0/returncodes: at least one exit code is needed
        """,
        validate().stdout());
  }

  @Test
  @DisplayName("files and rules are still checked after a schema error")
  void continuesAfterSchemaError() throws IOException {
    Files.writeString(host.step("a.sh"), "echo x\n");
    host.config(
        anApplyPackage()
            .without("package_name")
            .expects("../x")
            .steps("config", aStep("none.sh").codes("")));

    assertEquals(
        """
        ERROR /: required property "package_name" is missing
        ERROR /modes/config/0/returncodes: at least one exit code is needed
        ERROR /: mode "config" has steps but "config-check" has none
        ERROR /: step files not found: none.sh
        ERROR /modes/apply/0/path: step "a.sh" has no "#!" line and is not a binary
        ERROR /expected_config_files/0: expected config file "../x" leads out of configmaps
        """,
        validate().stdout());
  }

  @Test
  @DisplayName("files are still checked after a rule violation")
  void continuesAfterRuleViolation() throws IOException {
    Files.writeString(host.step("a.sh"), "echo x\n");
    host.config(anApplyPackage().expects("../x").steps("config", aStep("a.sh")));

    assertEquals(
        """
        ERROR /: mode "config" has steps but "config-check" has none
        ERROR /modes/apply/0/path: step "a.sh" has no "#!" line and is not a binary
        ERROR /expected_config_files/0: expected config file "../x" leads out of configmaps
        """,
        validate().stdout());
  }

  @Test
  @DisplayName("rules are skipped if a step has no path, to avoid misleading findings")
  void noPath() throws IOException {
    Files.writeString(host.step("a.sh"), "echo x\n");
    host.config(anApplyPackage().steps("apply-check", aCheck().without("path")));

    assertEquals(
        """
        ERROR /modes/apply-check/0: required property "path" is missing
        ERROR /modes/apply/0/path: step "a.sh" has no "#!" line and is not a binary
        """,
        validate().stdout());
  }

  @Test
  @DisplayName("a missing config.json or directory is an error")
  void nothingThere() throws IOException {
    Files.delete(host.path(TestHost.COPY + "/config.json"));

    assertEquals(
        new RunResult(
            1,
            "ERROR /: \"" + copy() + "/config.json\" cannot be read: no such file or directory\n",
            ""),
        validate());
    assertEquals(1, host.runArguments("validate", copy() + "/none").exit());
  }

  @Test
  @DisplayName("a duplicate key is an error, and validation continues")
  void doubledKey() throws IOException {
    String json = anApplyPackage().json().replace("\"modes\"", "\"modes\": {}, \"modes\"");
    host.config(json);
    Files.setPosixFilePermissions(host.step("a.sh"), PosixFilePermissions.fromString("rw-r--r--"));

    RunResult result = validate();

    assertEquals(1, result.exit());
    assertEquals(
        """
        ERROR /modes: duplicate key; the last value is used
        WARN /modes/apply/0/path: step "a.sh" is not executable; chmod 755 it in the package
        """,
        result.stdout());
  }

  static Stream<Arguments> warnings() {
    return Stream.of(
        arguments("unknown field", anApplyPackage().with("on-host", "1"), "/on-host: unkn"),
        arguments(
            "an exit code out of range",
            aPackage().steps("apply", aStep("a.sh").codes("0, 256")).steps("apply-check", aCheck()),
            "/modes/apply/0/returncodes: 256 can never match"),
        arguments(
            "an invalid ConfigMap key",
            anApplyPackage().expects("ok.conf", "sub/x"),
            "/expected_config_files/1: \"sub/x\" is not a valid ConfigMap key"),
        arguments(
            "a ConfigMap key that starts with ..",
            anApplyPackage().expects("..data"),
            "/expected_config_files/0: \"..data\" is not a valid ConfigMap key"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("warnings")
  void warns(String rule, PackageJson config, String line) throws IOException {
    host.config(config);

    RunResult result = validate();

    assertEquals(0, result.exit());
    assertEquals(1, result.stdout().lines().count(), result.stdout());
    assertTrue(result.stdout().startsWith("WARN " + line), result.stdout());
    assertEquals(1, validate("--strict").exit());
  }

  static Stream<Arguments> files() {
    return Stream.of(
        arguments("no #! line", "echo x\n", "has no \"#!\" line and is not a binary"),
        arguments("empty", "", "has no \"#!\" line and is not a binary"),
        arguments("Windows line endings", "#!/bin/sh\r\necho\r\n", "has Windows line ends"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("files")
  void stepFile(String rule, String content, String text) throws IOException {
    Files.writeString(host.step("a.sh"), content);

    RunResult result = validate();

    assertEquals(1, result.exit());
    assertTrue(
        result.stdout().startsWith("ERROR /modes/apply/0/path: step \"a.sh\" " + text),
        result.stdout());
  }

  @Test
  @DisplayName("a step that is a directory or a symlink out of the package is an error")
  void noFile() throws IOException {
    Files.delete(host.step("a.sh"));
    Files.createDirectory(host.step("a.sh"));
    assertTrue(validate().stdout().contains("step \"a.sh\" is not a regular file"));

    Files.delete(host.step("a.sh"));
    Files.createSymbolicLink(host.step("a.sh"), Path.of("/bin/sh"));
    assertTrue(validate().stdout().contains("step \"a.sh\" leads outside the package directory"));
  }

  @Test
  @DisplayName("a step path with an unpaired surrogate is an error")
  void unpairedSurrogate() throws IOException {
    host.config(anApplyPackage().json().replace("a.sh", "a.sh\\udc00"));

    RunResult result = validate();

    assertEquals(1, result.exit());
    assertTrue(
        result
            .stdout()
            .contains(
                "ERROR /: step \"a.sh\\udc00\" cannot be resolved: file name cannot be encoded;"
                    + " it must be valid UTF-8, in a UTF-8 locale\n"),
        result.stdout());
    assertEquals(1, host.run("apply").exit());
  }

  @Test
  @DisplayName("an expected file outside configmaps is an error")
  void expectedFileOutside() throws IOException {
    host.config(anApplyPackage().expects("../config.json"));

    assertEquals(
        new RunResult(
            1,
            "ERROR /expected_config_files/0: expected config file \"../config.json\" leads out of"
                + " configmaps\n",
            ""),
        validate());
  }

  @Test
  @DisplayName("--json prints an array of objects with level, pointer and message")
  void json() throws IOException {
    host.config(anApplyPackage().with("a\"b", "1"));

    assertEquals(
        "[{\"level\":\"WARN\",\"pointer\":\"/a\\\"b\",\"message\":\"unknown field, ignored\"}]\n",
        validate("--json").stdout());
  }

  @ParameterizedTest(name = "usage: {0}")
  @MethodSource("misuses")
  void misuse(List<String> words, String reason) {
    RunResult result = host.runArguments(words.toArray(String[]::new));

    assertEquals(2, result.exit());
    assertEquals("", result.stdout());
    assertTrue(result.stderr().startsWith(reason + "\nusage: "), result.stderr());
  }

  static Stream<Arguments> misuses() {
    return Stream.of(
        arguments(List.of("validate"), "validate needs one PATH, not 0"),
        arguments(List.of("validate", "a", "b"), "validate needs one PATH, not 2"),
        arguments(List.of("validate", "a", "--x"), "validate has no option \"--x\""));
  }
}
