package io.nodewright.packages.lint;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.config.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds structural problems: no uninstall steps, unused config keys and reserved file names.
final class LayoutIssues {

  /// Matches a use of the whole `configmaps` directory, which may read any key without naming it.
  private static final Pattern ALL_KEYS = Pattern.compile("configmaps[/\"']*([*\\s;)]|$)");

  private LayoutIssues() {}

  static List<Issue> of(PackageConfig config, PackageFiles files) throws IOException {
    List<Issue> issues = new ArrayList<>();
    issues.addAll(missingUninstall(config));
    issues.addAll(unreadKeys(config, files));
    issues.addAll(reserved(files));
    return issues;
  }

  private static List<Issue> missingUninstall(PackageConfig config) {
    boolean comes =
        Stream.of(Mode.APPLY, Mode.CONFIG, Mode.UPGRADE)
            .anyMatch(mode -> !config.steps(mode).isEmpty());
    if (!comes || !config.steps(Mode.UNINSTALL).isEmpty()) {
      return List.of();
    }
    return List.of(
        new Issue(
            Issue.Level.WARN,
            "no-uninstall",
            "config.json",
            "/modes",
            "no uninstall: the package's changes cannot be removed from a host",
            "add \"uninstall\" and \"uninstall-check\" steps that revert them"));
  }

  private static List<Issue> unreadKeys(PackageConfig config, PackageFiles files)
      throws IOException {
    List<Issue> issues = new ArrayList<>();
    List<String> keys = config.expectedConfigFiles();
    Set<String> unread = new HashSet<>(keys);
    for (Step step : config.allSteps()) {
      unread.removeIf((step.arguments() + " " + step.env())::contains);
    }
    for (String name : files.paths()) {
      if (!unread.isEmpty() && !name.equals("config.json")) {
        String text = files.text(name);
        boolean all = ALL_KEYS.matcher(text).find();
        unread.removeIf(key -> all || text.contains(key));
      }
    }
    for (int i = 0; i < keys.size(); i++) {
      if (unread.contains(keys.get(i))) {
        issues.add(
            new Issue(
                Issue.Level.WARN,
                "unused-config-key",
                "config.json",
                "/expected_config_files/" + i,
                "no step reads the key \"%s\", but the package requires it".formatted(keys.get(i)),
                "remove the key, or read $SKYHOOK_DIR/configmaps/" + keys.get(i)));
      }
    }
    return issues;
  }

  private static List<Issue> reserved(PackageFiles files) {
    return Files.exists(files.path("node-metadata"))
        ? List.of(
            new Issue(
                Issue.Level.WARN,
                "reserved-name",
                "node-metadata",
                "",
                "the operator mounts its own directory here",
                "rename or remove it"))
        : List.of();
  }
}
