package io.nodewright.oci.layer;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/// Writes reproducible tar archives: every entry has owner 0:0 and the [FixedTime].
public final class TarWriter implements Closeable {

  private final TarArchiveOutputStream tar;

  /// Writes to `out`, which is closed with this writer.
  public TarWriter(OutputStream out) {
    tar =
        new TarArchiveOutputStream(
            new BufferedOutputStream(out, 1 << 16), StandardCharsets.UTF_8.name());
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
  }

  /// Adds a directory; `path` has no trailing slash.
  public void folder(String path, int mode) throws IOException {
    tar.putArchiveEntry(entry(path + "/", TarConstants.LF_DIR, mode, 0));
    tar.closeArchiveEntry();
  }

  public void link(String path, String target) throws IOException {
    TarArchiveEntry entry = entry(path, TarConstants.LF_SYMLINK, 0777, 0);
    entry.setLinkName(target);
    tar.putArchiveEntry(entry);
    tar.closeArchiveEntry();
  }

  public void file(String path, int mode, Path source) throws IOException {
    tar.putArchiveEntry(entry(path, TarConstants.LF_NORMAL, mode, Files.size(source)));
    Files.copy(source, tar);
    tar.closeArchiveEntry();
  }

  public void file(String path, int mode, byte[] content) throws IOException {
    tar.putArchiveEntry(entry(path, TarConstants.LF_NORMAL, mode, content.length));
    tar.write(content);
    tar.closeArchiveEntry();
  }

  @Override
  public void close() throws IOException {
    tar.close();
  }

  private static TarArchiveEntry entry(String path, byte type, int mode, long size) {
    TarArchiveEntry entry = new TarArchiveEntry(path, type);
    entry.setMode(mode);
    entry.setSize(size);
    entry.setLastModifiedTime(FileTime.from(FixedTime.AT));
    return entry;
  }
}
