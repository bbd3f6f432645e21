package io.nodewright.agent.record;

import io.nodewright.agent.host.AgentStateDirectory;
import io.nodewright.agent.json.InvalidJsonException;
import io.nodewright.agent.json.Json;
import io.nodewright.agent.json.JsonReader;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A directory `<key>-<version>-<uid>-<generation>`, into which a Job copies the package before the
/// agent starts. It shows that this key of `spec.packages` ran, even if the first step failed.
/// Upstream's markers and the history file cannot show that, because they record no key.
///
/// @param copied when a Job last wrote its `config.json`
record CopiedPackageDirectory(String directory, String key, String version, Instant copied) {

  private static final Pattern NAME =
      Pattern.compile(
          "([-a-z0-9]*[a-z])-(v?\\d+\\.\\d+\\..+)-\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}-\\d+");

  /// The copies of every package of the NodeWright.
  static List<CopiedPackageDirectory> all(AgentStateDirectory state) throws IOException {
    List<CopiedPackageDirectory> all = new ArrayList<>();
    for (String directory : state.directoryNames("")) {
      Matcher name = NAME.matcher(directory);
      // Require config.json: an interrupt creates an empty directory with the same name pattern.
      if (name.matches() && state.fileNames(directory).contains("config.json")) {
        Instant copied = state.modified(directory + "/config.json");
        all.add(new CopiedPackageDirectory(directory, name.group(1), name.group(2), copied));
      }
    }
    return all;
  }

  /// The `package_name` in its `config.json`; empty if that cannot be read.
  Optional<String> packageName(AgentStateDirectory state) {
    try {
      byte[] text = state.read(directory + "/config.json").orElse(new byte[0]);
      return JsonReader.read(text).value() instanceof Json.Obj config
              && config.fields().get("package_name") instanceof Json.Text(String name)
          ? Optional.of(name)
          : Optional.empty();
    } catch (IOException | InvalidJsonException e) {
      // Not an error: the copy belongs to another package, whose Job may be rewriting it.
      return Optional.empty();
    }
  }
}
