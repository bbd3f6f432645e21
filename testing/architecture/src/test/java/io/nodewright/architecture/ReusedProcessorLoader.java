package io.nodewright.architecture;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/// Keeps Error Prone loaded from one compilation to the next. Under Maven, javac would load and
/// warm it up twice for each module.
///
/// javac creates this loader for `-XDprocloader`, and uses its own if the class is missing.
public final class ReusedProcessorLoader extends ClassLoader {
  // One for each build thread: Error Prone's static caches serve one compilation at a time.
  private static final ThreadLocal<Map<String, ClassLoader>> LOADERS =
      ThreadLocal.withInitial(HashMap::new);

  public ReusedProcessorLoader(URL[] path, ClassLoader parent) {
    super(
        LOADERS
            .get()
            .computeIfAbsent(Arrays.toString(path), _ -> new URLClassLoader(path, parent)));
  }
}
