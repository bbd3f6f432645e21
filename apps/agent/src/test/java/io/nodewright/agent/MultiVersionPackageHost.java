package io.nodewright.agent;

import static io.nodewright.agent.PackageJson.aCheck;
import static io.nodewright.agent.PackageJson.aPackage;
import static io.nodewright.agent.StepJson.aStep;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// A host that runs the package `tuning` in several versions and under several `spec.packages`
/// keys. `apply` has the steps `one` and `two`; other modes have one step, named after the mode.
final class MultiVersionPackageHost {

  static final String FLAGS = TestHost.STATE + "/flags/tuning/";

  private static final List<String> OTHER_MODES =
      List.of("upgrade", "config", "post-interrupt", "uninstall");

  final TestHost files;
  private final PackageJson manifest = aPackage();

  MultiVersionPackageHost(Path directory) throws IOException {
    files = new TestHost(directory).script("a_check.sh", "true");
    for (String step : List.of("one", "two")) {
      script(step);
    }
    manifest.steps("apply", aStep("one.sh"), aStep("two.sh")).steps("apply-check", aCheck());
    for (String mode : OTHER_MODES) {
      script(mode);
      manifest.steps(mode, aStep(mode + ".sh")).steps(mode + "-check", aCheck());
    }
  }

  private void script(String step) throws IOException {
    files.script(step + ".sh", "echo ran %s; test \"$FAIL\" != %s".formatted(step, step));
  }

  PackageJson manifest() {
    return manifest;
  }

  /// Selects the key and version of the following runs.
  MultiVersionPackageHost use(String key, String version) throws IOException {
    return use(key, version, version);
  }

  MultiVersionPackageHost use(String key, String version, String manifestVersion)
      throws IOException {
    files.set("SKYHOOK_RESOURCE_ID", "demo-u-3_%s_%s".formatted(key, version));
    files.config(manifest.version(manifestVersion));
    return this;
  }

  /// Runs a mode and its checks, and returns the steps that were not skipped.
  List<String> complete(String mode) {
    List<String> steps = work(mode);
    assertEquals(0, files.run(mode + "-check").exit());
    return steps;
  }

  /// Runs a mode without its checks, and returns the steps that were not skipped.
  List<String> work(String mode) {
    RunResult result = files.run(mode);
    assertEquals(0, result.exit(), result.stderr());
    return result
        .output()
        .lines()
        .filter(line -> line.startsWith("ran "))
        .map(line -> line.substring("ran ".length()))
        .toList();
  }

  void failAt(String mode, String step) {
    files.set("FAIL", step);
    assertEquals(1, files.run(mode).exit());
    files.set("FAIL", "");
  }
}
