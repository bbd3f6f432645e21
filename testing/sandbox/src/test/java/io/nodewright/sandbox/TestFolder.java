package io.nodewright.sandbox;

import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A temporary directory. JUnit's `@TempDir` warns about each link that points outside it, and node
/// roots contain many.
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
