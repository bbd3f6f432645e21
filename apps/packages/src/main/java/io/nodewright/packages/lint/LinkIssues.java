package io.nodewright.packages.lint;

import io.nodewright.packages.PackageContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds symlinks and special files that will not work on a node.
record LinkIssues(Path folder, Set<String> paths) {

  /// @param reported files to skip, because they already have an error
  static List<Issue> of(Path folder, Set<String> reported) throws IOException {
    LinkIssues links = new LinkIssues(folder.toRealPath(), new PackageContents(folder).paths());
    List<Issue> issues = new ArrayList<>();
    for (String name : links.paths) {
      if (!reported.contains(name)) {
        links.check(name).ifPresent(issues::add);
      }
    }
    return issues;
  }

  private Optional<Issue> check(String name) throws IOException {
    Path file = folder.resolve(name);
    if (!Files.isSymbolicLink(file)) {
      return Files.isRegularFile(file) || Files.isDirectory(file)
          ? Optional.empty()
          : error("special-file", name, "is not a regular file, directory or symlink");
    }
    Path link = Files.readSymbolicLink(file);
    if (link.isAbsolute() && name.contains("/")) {
      return Optional.of(absolute(name, link));
    }
    Path target = Path.of(name).resolveSibling(link).normalize();
    if (target.startsWith("configmaps") || target.startsWith("node-metadata")) {
      return Optional.empty(); // filled in by the operator
    }
    if (target.isAbsolute()
        || target.startsWith("..")
        || !Files.exists(file)
        || !isIncluded(target)) {
      return error("broken-link", name, "links to " + link + ", which is not in the package");
    }
    return name.startsWith("root_dir/") && file.startsWith(file.toRealPath())
        ? error("broken-link", name, "links to its own parent directory")
        : Optional.empty();
  }

  private boolean isIncluded(Path target) {
    String top = target.getName(0).toString();
    return top.isEmpty() || paths.contains(top);
  }

  private static Issue absolute(String name, Path link) {
    return new Issue(
        Issue.Level.WARN,
        "absolute-link",
        name,
        "",
        "links to " + link + ", which must already exist on the node",
        name.startsWith("root_dir/")
            ? "the agent installs a copy of the target; to install a symlink, run ln -s in a step"
            : "use a relative link to a file in the package");
  }

  private static Optional<Issue> error(String code, String name, String problem) {
    return Optional.of(
        new Issue(
            Issue.Level.ERROR,
            code,
            name,
            "",
            problem,
            "replace it with a regular file or directory"));
  }
}
