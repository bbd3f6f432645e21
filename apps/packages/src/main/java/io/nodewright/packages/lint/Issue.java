package io.nodewright.packages.lint;

/// A problem that lint found in a package.
///
/// @param level an error prevents the package from running; a warning does not
/// @param code a stable identifier, such as `unused-file`
/// @param file relative to the package directory
/// @param place a line number or a JSON pointer; empty for the whole file
public record Issue(
    Level level, String code, String file, String place, String problem, String fix) {

  public enum Level {
    ERROR,
    WARN
  }

  /// Formats the issue without its fix, as in `ERROR skyhook_dir/a.sh:7: problem`.
  public String line() {
    String at =
        place.isEmpty() ? file : place.startsWith("/") ? file + " " + place : file + ":" + place;
    return level + " " + at + ": " + problem;
  }
}
