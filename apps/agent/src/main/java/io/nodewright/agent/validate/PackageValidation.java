package io.nodewright.agent.validate;

import io.nodewright.agent.config.ConfigReader;
import io.nodewright.agent.config.ConfigValidation;
import io.nodewright.agent.config.Finding;
import io.nodewright.agent.config.FindingCode;
import io.nodewright.agent.config.ReferencedFiles.FileReference;
import io.nodewright.agent.config.RelativePaths;
import io.nodewright.agent.config.StepFiles;
import io.nodewright.agent.host.BoundedFileReader;
import io.nodewright.agent.host.HostRoot;
import io.nodewright.agent.report.IoErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Validates a package directory before it is built into an image.
public final class PackageValidation {

  private static final Pattern CONFIG_MAP_KEY = Pattern.compile("[-._a-zA-Z0-9]{1,253}");

  private final Path directory;
  private final List<Finding> findings = new ArrayList<>();

  private PackageValidation(Path directory) {
    this.directory = directory;
  }

  /// Returns the errors and warnings that a run would report for config.json, plus problems in the
  /// package's files that would otherwise only surface on a host.
  ///
  /// @param path the config.json, or the directory that contains it
  public static List<Finding> of(Path path) {
    Path config = Files.isDirectory(path) ? path.resolve("config.json") : path;
    PackageValidation validation = new PackageValidation(config.resolveSibling("."));
    validation.validate(config);
    return List.copyOf(validation.findings);
  }

  public static boolean isConfigMapKey(String name) {
    return CONFIG_MAP_KEY.matcher(name).matches() && !name.equals(".") && !name.startsWith("..");
  }

  private void validate(Path config) {
    byte[] text;
    try {
      text = BoundedFileReader.of(config.toRealPath());
    } catch (IOException e) {
      error(
          FindingCode.CONFIG_UNREADABLE,
          "",
          "\"" + config + "\" cannot be read: " + IoErrorMessages.of(e));
      return;
    }
    StepFiles files =
        step ->
            Files.exists(
                HostRoot.child(directory, "skyhook_dir/" + step), LinkOption.NOFOLLOW_LINKS);
    ConfigValidation examined = ConfigReader.examine(text, files);
    for (String pointer : examined.doubledKeys()) {
      findings.add(ConfigReader.duplicateKey(Finding.Level.ERROR, pointer));
    }
    findings.addAll(examined.findings());
    if (examined instanceof ConfigValidation.Invalid refused) {
      findings.addAll(refused.later());
    }
    stepFiles(examined.named().steps(), files);
    expectedFiles(examined.named().expected());
  }

  /// Checks each file once, at the first step that references it. Missing files have already been
  /// reported.
  private void stepFiles(List<FileReference> steps, StepFiles files) {

    Set<String> seen = new HashSet<>();
    for (FileReference step : steps) {
      if (seen.add(step.name()) && stepExists(step.name(), files)) {
        new StepFileCheck(directory, step.name(), step.pointer(), findings).check();
      }
    }
  }

  private static boolean stepExists(String step, StepFiles files) {
    try {
      return RelativePaths.isLocal(step) && files.exists(step);
    } catch (IOException e) {
      return false;
    }
  }

  private void expectedFiles(List<FileReference> expected) {
    for (FileReference each : expected) {
      String name = each.name();
      String at = each.pointer();
      if (!RelativePaths.isLocal(name)) {
        error(
            FindingCode.CONFIG_KEY,
            at,
            "expected config file \"" + name + "\" leads out of configmaps");
      } else if (!isConfigMapKey(name)) {
        findings.add(
            new Finding(
                Finding.Level.WARN,
                FindingCode.CONFIG_KEY,
                at,
                ("\"%s\" is not a valid ConfigMap key (letters, digits, \"-\", \"_\" and \".\";"
                        + " must not be \".\" or start with \"..\")")
                    .formatted(name)));
      }
    }
  }

  private void error(FindingCode code, String pointer, String text) {
    findings.add(new Finding(Finding.Level.ERROR, code, pointer, text));
  }
}
