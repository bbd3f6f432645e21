package io.nodewright.cli.support;

import io.nodewright.cli.console.Failure;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// A zip file of text entries. Unless it is finished, closing it deletes it.
public final class BundleArchive implements AutoCloseable {
  private final Path file;
  private final ZipOutputStream zip;
  private boolean partial;

  private BundleArchive(Path file, OutputStream out, boolean partial) {
    this.file = file;
    this.zip = new ZipOutputStream(new BufferedOutputStream(out));
    this.partial = partial;
  }

  /// Creates a file that only its owner can read.
  ///
  /// @throws Failure if it exists or cannot be created
  public static BundleArchive create(Path file) {
    try {
      if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        Files.createFile(
            file,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      } else {
        Files.createFile(file);
      }
      return new BundleArchive(file, Files.newOutputStream(file), true);
    } catch (IOException e) {
      throw failure(file, e);
    }
  }

  /// An archive for a dry run. It discards its content and never touches `file`.
  public static BundleArchive discarding(Path file) {
    return new BundleArchive(file, OutputStream.nullOutputStream(), false);
  }

  void add(String name, String text) {
    try {
      zip.putNextEntry(new ZipEntry("nodewright-support/" + name));
    } catch (IOException e) {
      throw failure(file, e);
    }
    append(text);
  }

  /// Appends text to the most recently added entry.
  void append(String text) {
    try {
      zip.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw failure(file, e);
    }
  }

  void finish() {
    try {
      zip.close();
      partial = false;
    } catch (IOException e) {
      throw failure(file, e);
    }
  }

  @Override
  public void close() {
    try (zip) {
      if (partial) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw failure(file, e);
    }
  }

  private static Failure failure(Path file, IOException error) {
    String cause =
        switch (error) {
          case FileAlreadyExistsException _ -> "it already exists";
          case NoSuchFileException _ -> "its directory does not exist";
          case AccessDeniedException _ -> "permission denied";
          default -> String.valueOf(error.getMessage());
        };
    return new Failure(
        "cannot write %s: %s; choose another path with --file".formatted(file, cause));
  }
}
