package io.nodewright.packages.lint;

import io.nodewright.agent.config.PackageConfig;
import io.nodewright.packages.PackageContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Finds files below `skyhook_dir` that no step mentions, directly or through other files. If a
/// directory is mentioned, all files in it count as used.
final class UnusedFiles {

  private static final String FOLDER = "skyhook_dir/";
  private static final Pattern WORD = Pattern.compile("\\w(?:[\\w.-]*\\w)?");

  /// Matches a path with a glob or a variable. Such a path could refer to any file, so a match
  /// turns off the report of unused files.
  private static final Pattern COMPUTED_PATH =
      Pattern.compile("(STEP_ROOT|skyhook_dir|\\$0\"?\\))[}\"]*/[\\w.\"-]*[*$]");

  private static final Pattern DOCUMENTATION =
      Pattern.compile("(?i)/(readme|license|notice)[^/]*$");

  private UnusedFiles() {}

  static List<Issue> of(PackageConfig config, PackageFiles files) throws IOException {
    SortedSet<String> unused = new TreeSet<>(files.below("skyhook_dir"));
    config.allSteps().forEach(step -> unused.remove(PackageFiles.ofStep(step.path())));
    unused.removeAll(linkTargets(files.folder().toRealPath()));
    Deque<String> toRead = new ArrayDeque<>(files.paths());
    toRead.removeIf(unused::contains);
    Map<String, List<String>> byWord = index(unused);
    while (!toRead.isEmpty() && !unused.isEmpty()) {
      String text = files.text(toRead.remove());
      if (COMPUTED_PATH.matcher(text).find()) {
        return List.of();
      }
      for (String word : words(text)) {
        for (String file : Objects.requireNonNullElse(byWord.remove(word), List.<String>of())) {
          if (unused.remove(file)) {
            toRead.add(file);
          }
        }
      }
    }
    return unused.stream()
        .filter(DOCUMENTATION.asPredicate().negate())
        .map(UnusedFiles::issue)
        .toList();
  }

  private static Set<String> linkTargets(Path folder) throws IOException {
    Set<String> targets = new HashSet<>();
    for (String name : new PackageContents(folder).paths()) {
      Path file = folder.resolve(name);
      if (Files.isSymbolicLink(file) && Files.exists(file)) {
        targets.add(folder.relativize(file.toRealPath()).toString());
      }
    }
    return targets;
  }

  /// Indexes the files by the words in their paths, so that a script need be scanned only once.
  private static Map<String, List<String>> index(Set<String> files) {
    Map<String, List<String>> byWord = new HashMap<>();
    for (String file : files) {
      String path = file.substring(FOLDER.length());
      String pythonModule = path.replaceFirst("\\.py$", "");
      for (String word : words(path + " " + pythonModule)) {
        byWord.computeIfAbsent(word, _ -> new ArrayList<>()).add(file);
      }
    }
    return byWord;
  }

  private static List<String> words(String text) {
    return WORD.matcher(text).results().map(MatchResult::group).toList();
  }

  private static Issue issue(String name) {
    return new Issue(
        Issue.Level.WARN,
        "unused-file",
        name,
        "",
        "no step uses this file",
        "remove it, or reference it from config.json or a script");
  }
}
