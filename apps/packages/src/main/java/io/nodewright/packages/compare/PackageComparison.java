package io.nodewright.packages.compare;

import io.nodewright.agent.config.Mode;
import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.config.Step;
import io.nodewright.packages.ConfinedTree;
import io.nodewright.packages.PackageFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Compares two versions of a package.
public record PackageComparison(PackageFolder older, PackageFolder newer) {

  /// The differences in name, version, config keys, steps and files.
  public List<Difference> differences() throws IOException {
    List<Difference> all = new ArrayList<>();
    PackageConfig before = older.config();
    PackageConfig after = newer.config();
    value(all, "name", before.name(), after.name());
    value(all, "version", before.version(), after.version());
    set(all, "key", before.expectedConfigFiles(), after.expectedConfigFiles());
    for (Mode mode : Mode.values()) {
      steps(all, mode, before.steps(mode), after.steps(mode));
    }
    files(all);
    return all;
  }

  private static void value(List<Difference> all, String subject, String before, String after) {
    if (!before.equals(after)) {
      all.add(new Difference("~", subject, before, "now " + after));
    }
  }

  private static void set(
      List<Difference> all, String subject, Collection<String> before, Collection<String> after) {
    SortedSet<String> both = new TreeSet<>(before);
    both.addAll(after);
    for (String each : both) {
      if (!before.contains(each)) {
        all.add(new Difference("+", subject, each, ""));
      } else if (!after.contains(each)) {
        all.add(new Difference("-", subject, each, ""));
      }
    }
  }

  /// Compares the steps of one mode. Steps with equal path and arguments count as the same step.
  private static void steps(List<Difference> all, Mode mode, List<Step> before, List<Step> after) {
    List<String> earlier = before.stream().map(step -> shown(mode, step)).toList();
    List<String> later = after.stream().map(step -> shown(mode, step)).toList();
    set(all, "step", earlier, later);
    for (Step step : after) {
      int at = earlier.indexOf(shown(mode, step));
      if (at >= 0) {
        String detail = difference(before.get(at), step);
        if (!detail.isEmpty()) {
          all.add(new Difference("~", "step", shown(mode, step), detail));
        }
      }
    }
    List<String> common = later.stream().filter(earlier::contains).toList();
    if (!common.equals(earlier.stream().filter(later::contains).toList())) {
      all.add(new Difference("~", "step", mode.id(), "reordered"));
    }
  }

  private static String shown(Mode mode, Step step) {
    return String.join(" ", mode.id(), step.path(), String.join(" ", step.arguments())).strip();
  }

  private static String difference(Step before, Step after) {
    List<String> parts = new ArrayList<>();
    part(parts, "name", before.name(), after.name());
    part(parts, "returncodes", before.returnCodes(), after.returnCodes());
    part(parts, "on_host", before.onHost(), after.onHost());
    part(parts, "idempotence", before.alwaysRuns(), after.alwaysRuns());
    part(parts, "upgrade_step", before.upgradeStep(), after.upgradeStep());
    part(parts, "env", before.env(), after.env());
    return String.join("; ", parts);
  }

  private static void part(List<String> parts, String field, Object before, Object after) {
    if (!before.equals(after)) {
      parts.add("%s %s, now %s".formatted(field, before, after));
    }
  }

  private void files(List<Difference> all) throws IOException {
    SortedSet<String> before = paths(older);
    SortedSet<String> after = paths(newer);
    set(all, "file", before, after);
    for (String path : after) {
      if (before.contains(path) && !path.equals("config.json")) {
        Path one = older.folder().resolve(path);
        Path other = newer.folder().resolve(path);
        if (!sameContent(one, other)) {
          all.add(new Difference("~", "file", path, "content changed"));
        } else if (program(one) != program(other)) {
          all.add(
              new Difference(
                  "~", "file", path, program(other) ? "now executable" : "no longer executable"));
        } else if (mode(one) != mode(other)) {
          all.add(
              new Difference(
                  "~", "file", path, "mode %04o, now %04o".formatted(mode(one), mode(other))));
        }
      }
    }
  }

  private static SortedSet<String> paths(PackageFolder source) throws IOException {
    SortedSet<String> paths = source.contents().paths();
    paths.removeIf(
        path -> Files.isDirectory(source.folder().resolve(path), LinkOption.NOFOLLOW_LINKS));
    return paths;
  }

  private static boolean sameContent(Path one, Path other) throws IOException {
    if (Files.isSymbolicLink(one) && Files.isSymbolicLink(other)) {
      return Files.readSymbolicLink(one).equals(Files.readSymbolicLink(other));
    }
    return Files.isRegularFile(one, LinkOption.NOFOLLOW_LINKS)
        && Files.isRegularFile(other, LinkOption.NOFOLLOW_LINKS)
        && Files.mismatch(one, other) < 0;
  }

  private static int mode(Path file) throws IOException {
    return ConfinedTree.modeOnNode(
        (int) Files.getAttribute(file, "unix:mode", LinkOption.NOFOLLOW_LINKS));
  }

  private static boolean program(Path file) throws IOException {
    return Files.getPosixFilePermissions(file, LinkOption.NOFOLLOW_LINKS)
        .contains(PosixFilePermission.OWNER_EXECUTE);
  }
}
