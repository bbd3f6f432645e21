package io.nodewright.agent.config;

import java.io.IOException;

/// Lets validation test whether a package's step files exist.
@FunctionalInterface
public interface StepFiles {

  /// Whether the path exists below `skyhook_dir`. Symlinks are resolved inside the host root.
  ///
  /// @throws IOException if that cannot be determined, for example because of a symlink loop
  boolean exists(String path) throws IOException;
}
