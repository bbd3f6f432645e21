package io.nodewright.agent.settings;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Computes the base environment for steps and interrupt commands: the container's environment
/// without the variables that belong to the agent's Java runtime.
///
/// The agent's image may list the variables that it sets in `NODEWRIGHT_AGENT_OWN_ENV`, as
/// `NAME=value` pairs separated by `;`. A listed variable is removed unless the package changed its
/// value. For `PATH`, only the listed directories are removed. Without the list, all Java runtime
/// variables, such as `JAVA_HOME`, are removed.
public final class ContainerEnvironment {

  private static final String OWN = "NODEWRIGHT_AGENT_OWN_ENV";
  private static final String ROOT_MODE = "NODEWRIGHT_AGENT_ROOT_MODE";
  private static final String LAUNCHED = "NODEWRIGHT_AGENT_LAUNCHED";
  private static final String SAVED = "NODEWRIGHT_AGENT_SAVED_";
  private static final String PATH = "PATH";
  private static final String PLAIN_PATH =
      "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
  private static final List<String> RUNTIME_NAMES =
      List.of(
          "JAVA_HOME",
          "JAVA_TOOL_OPTIONS",
          "JDK_JAVA_OPTIONS",
          "JDK_AOT_VM_OPTIONS",
          "_JAVA_OPTIONS",
          "CLASSPATH",
          "LD_PRELOAD",
          "LD_LIBRARY_PATH");

  private ContainerEnvironment() {}

  /// The environment as it was before `agent-launcher.sh` adapted it for the JVM.
  public static Map<String, String> restore(Map<String, String> environment) {
    Map<String, String> restored = new LinkedHashMap<>(environment);
    if (restored.remove(LAUNCHED) != null) {
      restored.remove("LC_ALL");
      restored.putIfAbsent(OWN, ""); // the image sets no runtime variables
      environment.forEach(
          (name, value) -> {
            if (name.startsWith(SAVED)) {
              restored.remove(name);
              restored.put(name.substring(SAVED.length()), value);
            }
          });
    }
    return restored;
  }

  /// The environment that steps inherit.
  ///
  /// @param javaHome the running JVM's home; directories below it are removed from `PATH`
  public static Map<String, String> forSteps(Map<String, String> environment, String javaHome) {
    String list = environment.get(OWN);
    Map<String, String> own = ownValues(list);
    Map<String, String> left = new LinkedHashMap<>(environment);
    left.remove(OWN);
    left.remove(ROOT_MODE);
    for (String name : RUNTIME_NAMES) {
      if (list == null || isOwn(own, name, environment.get(name))) {
        left.remove(name);
      }
    }
    own.forEach(
        (name, value) -> {
          if (!name.equals(PATH) && value.equals(environment.get(name))) {
            left.remove(name);
          }
        });
    left.put(PATH, path(environment.getOrDefault(PATH, ""), own.getOrDefault(PATH, ""), javaHome));
    return Collections.unmodifiableMap(left);
  }

  private static boolean isOwn(Map<String, String> own, String name, @Nullable String value) {
    return value != null && value.equals(own.get(name));
  }

  private static Map<String, String> ownValues(@Nullable String list) {
    Map<String, String> own = new LinkedHashMap<>();
    if (list != null) {
      for (String part : list.split(";", -1)) {
        int equals = part.indexOf('=');
        if (equals > 0) {
          own.put(part.substring(0, equals).strip(), part.substring(equals + 1));
        }
      }
    }
    return own;
  }

  private static String path(String path, String ownDirectories, String javaHome) {
    List<String> own = List.of(ownDirectories.split(":", -1));
    List<String> kept = new ArrayList<>();
    for (String directory : path.split(":", -1)) {
      boolean ofJava = directory.equals(javaHome) || directory.startsWith(javaHome + "/");
      if (!directory.isEmpty() && !ofJava && !own.contains(directory)) {
        kept.add(directory);
      }
    }
    return kept.isEmpty() ? PLAIN_PATH : String.join(":", kept);
  }
}
