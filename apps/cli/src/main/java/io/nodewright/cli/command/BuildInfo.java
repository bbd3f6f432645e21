package io.nodewright.cli.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/// The plugin's build metadata.
///
/// @param version with a leading `v`
/// @param commit the abbreviated Git commit
/// @param date the commit's date, as `YYYY-MM-DD`
public record BuildInfo(String version, String commit, String date) {

  private static final String RESOURCE = "/io/nodewright/cli/build.properties";
  private static final int DAY = "0000-00-00".length();

  /// Reads `build.properties` from the jar.
  public static BuildInfo read() {
    Properties properties = new Properties();
    try (InputStream in = BuildInfo.class.getResourceAsStream(RESOURCE)) {
      if (in == null) {
        throw new IllegalStateException(RESOURCE + " is not in the jar");
      }
      properties.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String date = properties.getProperty("date", "");
    return new BuildInfo(
        properties.getProperty("version", ""),
        properties.getProperty("commit", ""),
        date.substring(0, Math.min(DAY, date.length())));
  }

  /// Formats the metadata for the `version` command.
  public String shown() {
    return "%s (commit %s, built %s)".formatted(version, commit, date);
  }
}
