package io.nodewright.agent.host;

import io.nodewright.agent.json.JsonReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Reads a small untrusted file. Guards against FIFOs, which would block forever, and huge files,
/// which would exhaust memory.
public final class BoundedFileReader {

  private BoundedFileReader() {}

  /// Reads the file. An oversized file is truncated to one byte more than [JsonReader#MAX_BYTES],
  /// so that the JSON reader rejects it.
  ///
  /// @throws IOException if it is missing, unreadable, a symlink or not a regular file
  public static byte[] of(Path file) throws IOException {
    if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new NoSuchFileException(file.toString());
    }
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException("is not a regular file");
    }
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      return in.readNBytes(JsonReader.MAX_BYTES + 1);
    }
  }
}
