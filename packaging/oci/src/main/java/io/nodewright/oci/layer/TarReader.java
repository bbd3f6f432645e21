package io.nodewright.oci.layer;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.zstandard.ZstdUtils;

/// Iterates over a tar archive, normalizing the entry names.
public final class TarReader {

  private final TarArchiveInputStream tar;

  /// Reads from `in`, which the caller closes.
  public TarReader(InputStream in) {
    this.tar = new TarArchiveInputStream(in, StandardCharsets.UTF_8.name());
  }

  /// A tar entry.
  ///
  /// @param path without a leading `./` or `/` and without a trailing slash
  public record Entry(String path, TarArchiveEntry header) {}

  /// Receives each entry. It need not read all of the content, and must not close it.
  public interface Visitor {
    void visit(Entry entry, InputStream content) throws IOException;
  }

  /// Visits all entries.
  ///
  /// @throws IOException if the input is truncated or is not a tar archive
  public void each(Visitor visitor) throws IOException {
    for (var header = tar.getNextEntry(); header != null; header = tar.getNextEntry()) {
      visitor.visit(new Entry(normalize(header.getName()), header), tar);
    }
  }

  /// Visits the entries of a plain or gzip-compressed layer.
  ///
  /// @return false for a zstd layer, which commons-compress reads only with a native library
  public static boolean eachInLayer(Path layer, Visitor visitor) throws IOException {
    try (InputStream file = new BufferedInputStream(Files.newInputStream(layer))) {
      file.mark(4);
      byte[] magic = file.readNBytes(4);
      file.reset();
      if (ZstdUtils.matches(magic, magic.length)) {
        return false;
      }
      boolean gzip = GzipCompressorInputStream.matches(magic, magic.length);
      try (InputStream content = gzip ? new GZIPInputStream(file, 1 << 16) : file) {
        new TarReader(content).each(visitor);
      }
      return true;
    }
  }

  /// An entry name or hard link target in the form of [Entry#path].
  public static String normalize(String name) {
    return name.replaceAll("^\\.?/|/$", "");
  }
}
