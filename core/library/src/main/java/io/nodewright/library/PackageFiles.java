package io.nodewright.library;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import tools.jackson.databind.json.JsonMapper;

/// The files of one package version: the directory `NAME/VERSION` for the latest, and the archive
/// `NAME/VERSION.zip` for an earlier one.
///
/// @param location `NAME/VERSION`
/// @param digest the catalog's, which an archive must have
record PackageFiles(String location, String digest) {
  private static final String SCHEMA = "skyhook_dir/schema";

  String schema() {
    return text(SCHEMA);
  }

  /// The modes that have steps.
  Set<String> modes() {
    return Set.copyOf(
        JsonMapper.shared().readTree(text("config.json")).path("modes").propertyNames());
  }

  private String text(String path) {
    try {
      return archived()
          ? Objects.requireNonNull(unzip().get(path), location)
          : BundledFiles.text(location + "/" + path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The content of each file, by its path in the package.
  ///
  /// @param base a directory whose files come first; may be empty. An archive includes them.
  SortedMap<String, String> read(String base) throws IOException {
    if (archived()) {
      SortedMap<String, String> files = unzip();
      if (!digest(files).equals(digest)) {
        throw new IOException(
            "library/%s.zip does not have its digest in library/catalog; restore it"
                .formatted(location));
      }
      return files;
    }
    SortedMap<String, String> files = new TreeMap<>();
    for (String directory : base.isEmpty() ? List.of(location) : List.of(base, location)) {
      for (String path : BundledFiles.list(directory)) {
        files.put(path, BundledFiles.text(directory + "/" + path));
      }
    }
    return files;
  }

  static String digest(SortedMap<String, String> files) {
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance("SHA-256")
                  .digest(files.toString().getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private boolean archived() {
    return BundledFiles.exists(location + ".zip");
  }

  private SortedMap<String, String> unzip() throws IOException {
    SortedMap<String, String> files = new TreeMap<>();
    try (InputStream in = BundledFiles.open(location + ".zip");
        ZipInputStream zip = new ZipInputStream(in)) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (!entry.isDirectory()) {
          files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
        }
      }
    }
    return files;
  }
}
