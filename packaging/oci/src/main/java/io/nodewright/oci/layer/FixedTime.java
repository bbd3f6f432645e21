package io.nodewright.oci.layer;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The modification time of every file in an image. It is fixed so that builds are reproducible.
public final class FixedTime {
  /// The same timestamp as in this project's jars.
  public static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");

  private FixedTime() {}

  /// Sets the modification time of everything below `folder` to [#AT], as it will be in the image.
  /// The JVM rejects an AOT cache if a jar's time differs from its time during training.
  public static void stamp(Path folder) throws IOException {
    FileTime time = FileTime.from(AT);
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (attributes.isRegularFile()) { // TarWriter sets the time of symlinks
              Files.setLastModifiedTime(file, time);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path left, @Nullable IOException problem)
              throws IOException {
            Files.setLastModifiedTime(left, time);
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
