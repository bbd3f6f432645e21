package io.nodewright.packages.lint;

import io.nodewright.agent.config.ConfigReader;
import io.nodewright.agent.config.ConfigValidation;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.validate.PackageValidation;
import io.nodewright.packages.PackageFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks a package directory for errors and likely mistakes.
public final class Lint {

  private Lint() {}

  /// Returns all issues, errors first.
  ///
  /// @param path the package directory or its config.json
  /// @throws IOException if a file cannot be read
  public static List<Issue> of(Path path) throws IOException {
    Path folder = PackageFolder.directoryOf(path);
    List<Issue> issues = new ArrayList<>(ManifestIssues.of(PackageValidation.of(path)));
    Path config = Files.isDirectory(path) ? path.resolve("config.json") : path;
    if (Files.isRegularFile(config)) {
      PackageFiles files = PackageFiles.of(folder);
      Set<String> reported =
          issues.stream()
              .filter(issue -> issue.level() == Issue.Level.ERROR)
              .map(Issue::file)
              .collect(Collectors.toSet());
      issues.addAll(ShellIssues.of(files, reported));
      issues.addAll(LinkIssues.of(folder, reported));
      if (issues.stream().noneMatch(ManifestIssues::invalidatesConfig)) {
        switch (ConfigReader.examine(Files.readAllBytes(config), _ -> true)) {
          case ConfigValidation.Invalid _ -> {} // already reported
          case ConfigValidation.Valid fit -> issues.addAll(heuristicIssues(fit.config(), files));
        }
      }
    }
    issues.sort(Comparator.comparing(Issue::level)); // a stable sort
    return List.copyOf(issues);
  }

  private static List<Issue> heuristicIssues(PackageConfig config, PackageFiles files)
      throws IOException {
    List<Issue> issues = new ArrayList<>();
    issues.addAll(LayoutIssues.of(config, files));
    issues.addAll(CheckScriptIssues.of(config, files));
    issues.addAll(UnusedFiles.of(config, files));
    return issues;
  }
}
