package io.nodewright.agent.config;

import io.nodewright.agent.json.JsonPointer;
import io.nodewright.agent.report.IoErrorMessages;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// Semantic checks of a config.json that conforms to its schema.
final class ConfigRules {

  private static final List<Mode> WORK =
      List.of(Mode.APPLY, Mode.CONFIG, Mode.POST_INTERRUPT, Mode.UNINSTALL, Mode.UPGRADE);

  private ConfigRules() {}

  static void check(PackageConfig config, StepFiles files, Findings findings) {
    requireSteps(config, findings);
    config.modes().forEach((mode, steps) -> upgradeSteps(mode, steps, findings));
    for (Mode mode : WORK) {
      requireCheckMode(config, mode, findings);
    }
    for (Mode mode : WORK) {
      warnAboutUncheckedSteps(config, mode, findings);
    }
    stepFiles(config.allSteps().stream().map(Step::path).toList(), files, findings);
  }

  private static void requireSteps(PackageConfig config, Findings findings) {
    if (config.modes().isEmpty()) {
      findings.error(FindingCode.NO_STEPS, "", "modes: no mode has a step");
    } else if (WORK.stream().allMatch(mode -> config.steps(mode).isEmpty())) {
      findings.error(
          FindingCode.NO_STEPS,
          "",
          "modes: only check modes have steps; one of apply, config, post-interrupt, uninstall,"
              + " upgrade is needed");
    }
  }

  private static void upgradeSteps(Mode mode, List<Step> steps, Findings findings) {
    for (int i = 0; i < steps.size(); i++) {
      String at = JsonPointer.item(JsonPointer.field("/" + mode.field(), mode.id()), i);
      Step step = steps.get(i);
      if (step.upgradeStep() && !mode.upgrades()) {
        findings.error(
            FindingCode.MISPLACED_UPGRADE_STEP,
            at,
            "upgrade_step is allowed in upgrade and upgrade-check only");
      }
      if (step.upgradeStep() && !step.arguments().isEmpty()) {
        findings.error(FindingCode.UPGRADE_ARGUMENTS, at, "an upgrade step takes no arguments");
      }
    }
  }

  private static void requireCheckMode(PackageConfig config, Mode mode, Findings findings) {
    Optional<Mode> check = mode.check();
    if (check.isPresent() && !config.steps(mode).isEmpty() && config.steps(check.get()).isEmpty()) {
      findings.error(
          FindingCode.MISSING_CHECK_MODE,
          "",
          "mode \"%s\" has steps but \"%s\" has none".formatted(mode.id(), check.get().id()),
          mode.id());
    }
  }

  private static void warnAboutUncheckedSteps(PackageConfig config, Mode mode, Findings findings) {
    Optional<Mode> check = mode.check();
    if (check.isEmpty() || config.steps(check.get()).isEmpty()) {
      return;
    }
    for (Step step : config.steps(mode)) {
      String wanted = checkPath(step.path());
      if (config.steps(check.get()).stream()
          .noneMatch(s -> s.path().equals(wanted) || s.path().equals(step.path()))) {
        findings.warn(
            FindingCode.MISSING_CHECK,
            "",
            "step \"%s\" has no check \"%s\" in \"%s\""
                .formatted(step.path(), wanted, check.get().id()),
            wanted);
      }
    }
  }

  /// The conventional path of a step's check: `a.sh` → `a_check.sh`, `a.tar.gz` → `a.tar_check.gz`,
  /// `a.` → `a_check`. Dots in directory names are ignored.
  static String checkPath(String path) {
    int base = path.lastIndexOf('/') + 1;
    int dot = path.lastIndexOf('.');
    if (dot <= base) {
      return path + "_check";
    }
    String extension = dot == path.length() - 1 ? "" : path.substring(dot);
    return path.substring(0, dot) + "_check" + extension;
  }

  /// Reports step paths that escape `skyhook_dir`, do not exist or cannot be resolved.
  static void stepFiles(List<String> paths, StepFiles files, Findings findings) {
    SortedSet<String> outside = new TreeSet<>();
    SortedSet<String> missing = new TreeSet<>();
    SortedSet<String> unreadable = new TreeSet<>();
    for (String path : paths) {
      if (!RelativePaths.isLocal(path)) {
        outside.add(path);
        continue;
      }
      try {
        if (!files.exists(path)) {
          missing.add(path);
        }
      } catch (IOException e) {
        unreadable.add("step \"" + path + "\" cannot be resolved: " + IoErrorMessages.of(e));
      }
    }
    for (String path : outside) {
      findings.error(
          FindingCode.STEP_PATH, "", "step path \"" + path + "\" leads out of skyhook_dir");
    }
    if (!missing.isEmpty()) {
      findings.error(
          FindingCode.STEP_NOT_FOUND, "", "step files not found: " + String.join(", ", missing));
    }
    unreadable.forEach(text -> findings.error(FindingCode.STEP_UNREADABLE, "", text));
  }
}
