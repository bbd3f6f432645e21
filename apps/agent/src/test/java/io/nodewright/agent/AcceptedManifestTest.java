package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aCheck;
import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.PackageJson.anApplyPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Valid config.json files and the warnings they produce.
@EnabledOnOs(OS.LINUX)
class AcceptedManifestTest {
  @TempDir Path directory;
  private TestHost host;

  @BeforeEach
  void aHost() throws IOException {
    host = new TestHost(directory);
    host.script("a.sh", "echo ran").script("a_check.sh", "true");
  }

  private static Arguments top(String rule, PackageJson config, String text) {
    return arguments(rule, config.json(), text);
  }

  private static Arguments step(String rule, StepJson step, String text) {
    return top(rule, aPackage().steps("apply", step).steps("apply-check", aCheck()), text);
  }

  static Stream<Arguments> accepted() {
    List<Arguments> rows = new ArrayList<>();
    rows.add(top("a good config", anApplyPackage(), ""));
    rows.add(
        top(
            "check mode without work mode",
            anApplyPackage().steps("post-interrupt-check", aCheck()),
            ""));
    rows.add(top("root_dir is ignored", anApplyPackage().with("root_dir", "\"/\""), ""));
    rows.add(step("0.0 is an integer", aStep("a.sh").codes("0.0"), ""));
    rows.add(step("codes out of range", aStep("a.sh").codes("0, 256, -1"), "can never match"));
    rows.add(
        top(
            "unknown field",
            anApplyPackage().with("on-host", "1"),
            "/on-host: unknown field, ignored"));
    rows.add(
        step(
            "unknown field of a step",
            aStep("a.sh").with("return_codes", "[1]"),
            "/modes/apply/0/return_codes: unknown field, ignored"));
    rows.add(
        arguments(
            "a duplicate key: the last value is used",
            anApplyPackage().json().replaceFirst("\\{", "{\"package_name\": 5, "),
            "/package_name: duplicate key"));
    rows.add(
        top(
            "the mode interrupt is never run",
            anApplyPackage().steps("interrupt", aStep("a.sh")),
            "steps of mode \"interrupt\" are never run"));
    for (String version :
        List.of("1.0.0", "1.0.0-dev", "1.0.0+build1", "2024.12.19", "1.0.0-0.a-b")) {
      rows.add(top("good version " + version, anApplyPackage().version(version), ""));
    }
    return rows.stream();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("accepted")
  void isAccepted(String rule, String json, String warning) throws IOException {
    host.config(json);

    RunResult result = host.run("apply");

    assertEquals(0, result.exit(), result.stderr());
    assertTrue(result.output().endsWith("ran\n"), result.output());
    boolean warned = result.warnings().stream().anyMatch(line -> line.contains(warning));
    assertTrue(warned, result.stderr());
    // The agent always warns that it runs without chroot, so a clean config yields one warning.
    assertEquals(warning.isEmpty(), result.warnings().size() == 1, result.stderr());
  }

  static Stream<Arguments> checkNames() {
    return Stream.of(
        arguments("one extension", "b.sh", "b_check.sh"),
        arguments("no extension", "a", "a_check"),
        arguments("two extensions", "a.tar.gz", "a.tar_check.gz"),
        arguments("a trailing dot", "a.", "a_check"),
        arguments("a dot in a directory name", "d.v1/a", "d.v1/a_check"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("checkNames")
  void missesItsCheck(String rule, String path, String check) throws IOException {
    host.script(path, "true");
    host.config(aPackage().steps("apply", aStep(path)).steps("apply-check", aCheck()));

    String warning = "step \"%s\" has no check \"%s\" in \"apply-check\"".formatted(path, check);
    assertTrue(host.run("apply").stderr().contains(warning), warning);

    host.script(check, "true");
    host.config(aPackage().steps("apply", aStep(path)).steps("apply-check", aStep(check)));
    assertEquals(1, host.run("apply").warnings().size());
  }
}
