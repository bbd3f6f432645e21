package io.nodewright.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/// One version of a package in the standard library.
///
/// @param digest of its files, from the catalog
/// @param base a library directory whose files the package also includes; may be empty
/// @param includes `NAME:VERSION` of a package whose scripts it has in `skyhook_dir/NAME`; may be
///   empty
/// @param judgesEdits whether its `needs-interrupt` step can tell which config edits need the
///   interrupt
/// @param judgesUninstall whether that step can tell the same of an uninstall
/// @param answersInConfig whether that step may run in the `config` Job. It must keep no state, and
///   `config` must itself notice a host that can start no new pod.
/// @param modes the keys of `modes` in its config.json
public record LibraryPackage(
    String name,
    String version,
    String digest,
    String summary,
    String description,
    String base,
    String includes,
    boolean judgesEdits,
    boolean judgesUninstall,
    boolean answersInConfig,
    Set<String> modes,
    List<ConfigKey> keys) {

  private static final String RESTART = "restart=";

  public LibraryPackage {
    modes = Set.copyOf(modes);
    keys = List.copyOf(keys);
  }

  static LibraryPackage read(String name, String version, String digest) {
    PackageFiles files = new PackageFiles(name + "/" + version, digest);
    List<SchemaParagraph> schema = SchemaParagraph.parse(files.schema());
    SchemaParagraph first = schema.getFirst();
    return new LibraryPackage(
        name,
        version,
        digest,
        first.get("Summary"),
        first.get("Description"),
        first.get("Base"),
        first.get("Includes"),
        first.get("Judges-Edits").equals("yes"),
        first.get("Judges-Uninstall").equals("yes"),
        first.get("Answers-In-Config").equals("yes"),
        files.modes(),
        schema.stream().skip(1).map(ConfigKey::new).toList());
  }

  /// Whether the stage has neither steps nor checks.
  public boolean lacks(String stage) {
    return !modes.contains(stage) && !modes.contains(stage + "-check");
  }

  public String image() {
    return Catalog.REGISTRY + name;
  }

  /// The description of a `configMap` key; empty if the package does not know the key.
  public Optional<ConfigKey> key(String key) {
    return keys.stream().filter(each -> each.matches(key)).findFirst();
  }

  /// The key that lists `key`, if a change of `key` needs an interrupt only when its line there
  /// names a unit to restart, and that line names none.
  public Optional<String> lacksRestartIn(String key, Map<String, String> configMap) {
    return key(key)
        .map(ConfigKey::listedIn)
        .filter(
            list ->
                key(list).filter(each -> each.schema().get("Line").contains(RESTART)).isPresent())
        .filter(
            list ->
                Objects.requireNonNullElse(configMap.get(list), "")
                    .lines()
                    .filter(line -> line.contains(RESTART))
                    .noneMatch(line -> List.of(line.split("\\h+", -1)).contains(key)));
  }

  /// The first few errors that can be found without a host.
  public List<Problem> validate(Map<String, String> configMap) {
    return new ConfigValidator(this, configMap).problems();
  }

  /// The content of each file, by its path in the package.
  SortedMap<String, String> files() throws IOException {
    SortedMap<String, String> files = new PackageFiles(name + "/" + version, digest).read(base);
    if (!includes.isEmpty()) {
      LibraryPackage other = Catalog.resolve(includes);
      for (Map.Entry<String, String> each : other.files().entrySet()) {
        String path = each.getKey().replace("skyhook_dir/", "skyhook_dir/" + other.name + "/");
        files.putIfAbsent(path, each.getValue());
      }
    }
    return files;
  }

  /// Writes the package's files. Jars store no permissions, so files that start with `#!` are made
  /// executable.
  public void writeTo(Path directory) throws IOException {
    for (Map.Entry<String, String> each : files().entrySet()) {
      Path file = directory.resolve(each.getKey());
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      Files.writeString(file, each.getValue());
      Files.setPosixFilePermissions(
          file,
          PosixFilePermissions.fromString(
              each.getValue().startsWith("#!") ? "rwxr-xr-x" : "rw-r--r--"));
    }
  }
}
