package io.nodewright.agent.record;

import io.nodewright.agent.host.AgentStateDirectory;
import io.nodewright.agent.host.TempFiles;
import io.nodewright.agent.report.UtcTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A step's completion marker in `flags/<name>/<version>`, written by any version of the agent.
///
/// @param file the marker's path below `flags/<name>/<version>`
/// @param owner the package key that wrote it; empty for upstream's agents, which record none
/// @param written when the step succeeded
record MarkerFile(String name, String version, String file, String owner, Instant written) {

  static final String LAST_RUN = "last_run: ";
  static final String PACKAGE_KEY = "package_key: ";

  String path() {
    return "flags/" + name + "/" + version + "/" + file;
  }

  /// The markers of every package of the NodeWright.
  static List<MarkerFile> all(AgentStateDirectory state) throws IOException {
    List<MarkerFile> all = new ArrayList<>();
    for (String name : state.directoryNames("flags")) {
      for (String version : state.directoryNames("flags/" + name)) {
        String directory = "flags/" + name + "/" + version + "/";
        for (String file : filesBelow(state, directory, "")) {
          read(state, name, version, file).ifPresent(all::add);
        }
      }
    }
    return all;
  }

  /// The value of the line that starts with `prefix`; empty if there is none.
  static String field(String text, String prefix) {
    for (String line : text.split("\n", -1)) {
      if (line.startsWith(prefix)) {
        return line.substring(prefix.length());
      }
    }
    return "";
  }

  private static List<String> filesBelow(AgentStateDirectory state, String directory, String prefix)
      throws IOException {
    List<String> files = new ArrayList<>();
    for (String file : state.fileNames(directory + prefix)) {
      if (!TempFiles.isTempFile(file)) {
        files.add(prefix + file);
      }
    }
    for (String child : state.directoryNames(directory + prefix)) {
      files.addAll(filesBelow(state, directory, prefix + child + "/"));
    }
    return files;
  }

  /// Reads one marker; empty if another package's agent has just removed it.
  private static Optional<MarkerFile> read(
      AgentStateDirectory state, String name, String version, String file) throws IOException {
    String path = "flags/" + name + "/" + version + "/" + file;
    Optional<byte[]> bytes = state.read(path);
    if (bytes.isEmpty()) {
      return Optional.empty();
    }
    String text = new String(bytes.get(), StandardCharsets.UTF_8);
    // Prefer the time in the file, because copying the disk may change the modification time.
    Optional<Instant> recorded = UtcTime.parse(field(text, LAST_RUN));
    try {
      Instant written = recorded.isPresent() ? recorded.get() : state.modified(path);
      return Optional.of(new MarkerFile(name, version, file, field(text, PACKAGE_KEY), written));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }
}
