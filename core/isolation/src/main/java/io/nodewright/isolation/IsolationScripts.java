package io.nodewright.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;

/// Reads the shell scripts that build an isolated host from the class path.
public final class IsolationScripts {
  private IsolationScripts() {}

  /// The script `name` in the package of `owner`, preceded by the functions of `mounts.sh`.
  public static String withMounts(Class<?> owner, String name) throws IOException {
    return read(IsolationScripts.class, "mounts.sh") + read(owner, name);
  }

  /// The script `name` in the package of `owner`.
  public static String read(Class<?> owner, String name) throws IOException {
    try (InputStream in = requireNonNull(owner.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
