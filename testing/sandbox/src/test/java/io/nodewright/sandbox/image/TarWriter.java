package io.nodewright.sandbox.image;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

public final class TarWriter {
  private static final int BLOCK = 512;

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  public TarWriter file(String path, String content) {
    return member(path, '0', 0644, "", content.getBytes(StandardCharsets.UTF_8));
  }

  /// Adds an executable file.
  public TarWriter program(String path, byte[] content) {
    return member(path, '0', 0755, "", content);
  }

  public TarWriter folder(String path) {
    return member(path + "/", '5', 0755, "", new byte[0]);
  }

  public TarWriter link(String path, String target) {
    return member(path, '2', 0777, target, new byte[0]);
  }

  public byte[] bytes() {
    byte[] end = new byte[2 * BLOCK];
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    all.writeBytes(out.toByteArray());
    all.writeBytes(end);
    return all.toByteArray();
  }

  public byte[] gzipped() {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(bytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return packed.toByteArray();
  }

  private TarWriter member(String path, char type, int mode, String link, byte[] content) {
    byte[] header = new byte[BLOCK];
    TarArchiveEntry entry = new TarArchiveEntry(path, (byte) type, true);
    entry.setMode(mode);
    entry.setSize(content.length);
    entry.setModTime(0);
    entry.setLinkName(link);
    entry.writeEntryHeader(header);
    out.writeBytes(header);
    out.writeBytes(content);
    out.writeBytes(new byte[(BLOCK - content.length % BLOCK) % BLOCK]);
    return this;
  }
}
