package io.nodewright.sandbox;

import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A temporary directory. Used instead of JUnit's `@TempDir`, which warns about each link that
/// points outside it; a node's root directory contains many.
public final class TestFolder implements AutoCloseable {
  private final Path path;

  public TestFolder() {
    try {
      path = Files.createTempDirectory("nodewright-sandbox");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Path path() {
    return path;
  }

  public Path resolve(String name) {
    return path.resolve(name);
  }

  @Override
  public void close() {
    try {
      FolderRemoval.of(path);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
