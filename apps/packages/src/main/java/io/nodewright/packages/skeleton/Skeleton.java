package io.nodewright.packages.skeleton;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Generates a new package from templates.
///
/// @param name the package name, which also appears in host paths
/// @param version such as `1.0.0`
/// @param interrupt the interrupt in the README's example NodeWright; with one, the package also
///   gets a `needs-interrupt` step
public record Skeleton(
    String name, String version, Set<SkeletonStage> stages, SkeletonInterrupt interrupt) {

  /// A valid name. It must also work as a package key, a file name and part of an image name.
  private static final Pattern NAME = Pattern.compile("[a-z]([a-z0-9_-]{0,41}[a-z0-9])?");

  private static final Pattern VERSION = Pattern.compile("[0-9]+[.][0-9]+[.][0-9]+([-+].+)?");

  /// Validates the arguments.
  ///
  /// @throws IllegalArgumentException if the name or version is invalid, or there are no stages
  public Skeleton {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "invalid package name \""
              + name
              + "\": use up to 43 lowercase letters, digits, \"-\" and \"_\", starting with a letter");
    }
    if (!VERSION.matcher(version).matches()) {
      throw new IllegalArgumentException(
          "invalid version \"" + version + "\": expected three numbers, as in 1.0.0");
    }
    if (stages.isEmpty()) {
      throw new IllegalArgumentException(
          "no stages: expected one or more of " + SkeletonStage.allIds());
    }
    stages = EnumSet.copyOf(stages);
  }

  /// Parses stage names from the command line.
  ///
  /// @throws IllegalArgumentException naming the first invalid one
  public static Set<SkeletonStage> stages(Collection<String> words) {
    Set<SkeletonStage> stages = EnumSet.noneOf(SkeletonStage.class);
    for (String word : words) {
      stages.add(
          SkeletonStage.of(word)
              .orElseThrow(
                  () ->
                      new IllegalArgumentException(
                          "invalid stage \"%s\": expected one of %s"
                              .formatted(word, SkeletonStage.allIds()))));
    }
    return stages;
  }

  /// The content of each generated file, keyed by relative path.
  ///
  /// @param folder the package directory, as the README's commands should refer to it
  public SortedMap<String, String> files(String folder) {
    SortedMap<String, String> files = new TreeMap<>();
    files.put("config.json", configJson());
    files.put("README.md", readme(folder));
    files.put("skyhook_dir/lib/common.sh", template("skyhook_dir/lib/common.sh"));
    if (stages.contains(SkeletonStage.APPLY) || stages.contains(SkeletonStage.UPGRADE)) {
      files.put("skyhook_dir/files/defaults", template("skyhook_dir/files/defaults"));
    }
    for (SkeletonStage stage : stages) {
      for (String end : List.of(".sh", "_check.sh")) {
        String script = "skyhook_dir/" + stage.script() + end;
        files.put(script, template(script));
      }
    }
    if (interrupts()) {
      files.put("skyhook_dir/needs_interrupt.sh", template("skyhook_dir/needs_interrupt.sh"));
    }
    return files;
  }

  private boolean interrupts() {
    return !(interrupt instanceof SkeletonInterrupt.None);
  }

  /// Writes the package.
  ///
  /// @param folder must be missing or empty
  /// @return the written paths, relative to `folder`
  public List<Path> write(Path folder) throws IOException {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS) && !empty(folder)) {
      throw new IOException(folder + ": already exists; choose another path with --directory");
    }
    List<Path> written = new ArrayList<>();
    for (var file : files(folder.toString()).entrySet()) {
      Path path = folder.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
      boolean runs = file.getKey().matches("skyhook_dir/[^/]+[.]sh");
      Files.setPosixFilePermissions(
          path, PosixFilePermissions.fromString(runs ? "rwxr-xr-x" : "rw-r--r--"));
      written.add(Path.of(file.getKey()));
    }
    return written;
  }

  private static boolean empty(Path folder) throws IOException {
    try (var entries = Files.list(folder)) {
      return entries.findAny().isEmpty();
    }
  }

  private String configJson() {
    List<String> modes = new ArrayList<>();
    for (SkeletonStage stage : stages) {
      boolean upgrade = stage == SkeletonStage.UPGRADE;
      modes.add(mode(stage.id(), stage.script(), upgrade));
      modes.add(mode(stage.id() + "-check", stage.script() + "_check", upgrade));
    }
    String expected = stages.contains(SkeletonStage.CONFIG) ? "\"settings\"" : "";
    String optional =
        interrupts()
            ? ",\n  \"optional_modes\": {\n"
                + mode("needs-interrupt", "needs_interrupt", false)
                + "\n  }"
            : "";
    return """
    {
      "schema_version": "v1",
      "package_name": "%s",
      "package_version": "%s",
      "expected_config_files": [%s],
      "modes": {
    %s
      }%s
    }
    """
        .formatted(name, version, expected, String.join(",\n", modes), optional);
  }

  private static String mode(String mode, String script, boolean upgrade) {
    return """
        "%s": [
          {
            "name": "%s",
            "path": "%s.sh",
            "arguments": [],
            "returncodes": [0],
            "on_host": true,
            "idempotence": true,
            "upgrade_step": %s
          }
        ]\
    """
        .formatted(mode, script.replace('_', '-'), script, upgrade);
  }

  private String readme(String folder) {
    boolean config = stages.contains(SkeletonStage.CONFIG);
    String resource =
        interrupt.yaml()
            + (config ? "    configMap:\n      settings: |\n        color = green\n" : "");
    return template("README.md")
        .replace("@FOLDER@", folder)
        .replace(
            "@TRIAL@",
            config ? " --config settings='color = green' --change settings='color = red'" : "")
        .replace("@RESOURCE@", resource);
  }

  private String template(String path) {
    try (InputStream in = Skeleton.class.getResourceAsStream(path)) {
      if (in == null) {
        throw new IllegalStateException(path + ": no such template");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .replace("@NAME@", name)
          .replace("@KEY@", key())
          .replace("@VERSION@", version);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Converts the name to a `spec.packages` key, which must have 2 to 43 characters, contain no
  /// underscore and end in a letter.
  private String key() {
    String key = name.replace('_', '-');
    return key.matches(".+[a-z]") ? key : key.substring(0, Math.min(key.length(), 39)) + "-pkg";
  }
}
