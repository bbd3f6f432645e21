package io.nodewright.e2e.cluster;

import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// `kubectl nodewright`, started as a user starts it.
///
/// @param launcher the launcher script of an unpacked archive
public record KubectlPlugin(Path launcher) {
  /// Runs the plugin outside the checkout and returns its output.
  public String run(List<String> arguments) throws IOException {
    List<String> words = new ArrayList<>(List.of("env", "--chdir=/", launcher.toString()));
    words.addAll(arguments);
    return new ChildProcess(words).run();
  }
}
