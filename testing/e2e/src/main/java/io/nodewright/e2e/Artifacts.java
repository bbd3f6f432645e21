package io.nodewright.e2e;

import io.nodewright.images.ImagesMain;
import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Builds the images and archives under test.
///
/// @param built whether to use those that exist already
record Artifacts(boolean built) {
  String images(Path folder) throws IOException {
    if (!built || !Files.isDirectory(folder.resolve("agent"))) {
      int status = ImagesMain.run("build");
      if (status != 0) {
        throw new IOException("the images could not be built");
      }
    }
    return "";
  }

  String archives(Path project) throws IOException {
    if (!built || !Files.isDirectory(project.resolve("dist"))) {
      new ChildProcess(List.of(project.resolve("nodewright").toString(), "dist")).run();
    }
    return "";
  }
}
