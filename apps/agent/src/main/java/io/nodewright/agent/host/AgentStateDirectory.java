package io.nodewright.agent.host;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The directory that holds the agent's state for one NodeWright. On a host it is a
/// [SymlinkSafeTree]; the simulator keeps one in memory. Paths are relative and separated by `/`.
/// Each change is atomic, and durable once the method returns.
public interface AgentStateDirectory {

  /// The file's content; empty if it does not exist.
  Optional<byte[]> read(String path) throws IOException;

  boolean exists(String path) throws IOException;

  /// When an existing file was last written.
  Instant modified(String path) throws IOException;

  /// Creates or replaces the file, and creates its directories.
  void write(String path, byte[] content) throws IOException;

  /// Removes the file if it exists.
  void delete(String path) throws IOException;

  /// Renames a file within its directory, replacing any file with the new name.
  void rename(String path, String newName) throws IOException;

  /// Removes the temporary files that killed runs left in or below the directory.
  void sweep(String directory) throws IOException;

  /// The regular files in a directory, in no order; none if it does not exist.
  List<String> fileNames(String directory) throws IOException;

  /// The directories in a directory, in no order; none if it does not exist.
  List<String> directoryNames(String directory) throws IOException;

  /// The host path of a file, for messages.
  String displayPath(String path);
}
