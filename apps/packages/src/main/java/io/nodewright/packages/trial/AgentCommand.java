package io.nodewright.packages.trial;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/// Builds the command that runs the agent from this JVM's class path as a separate process.
final class AgentCommand {

  static final String MAIN = "io.nodewright.agent.AgentMain";

  /// One class from each jar that the agent needs, used to locate that jar.
  private static final List<String> NEEDED =
      List.of(MAIN, "io.nodewright.masking.Masker", "tools.jackson.core.JsonParser");

  private static final String LAUNCHER = "agent-launcher.sh";

  private AgentCommand() {}

  /// Installs the agent image's launcher script in the simulated container's root.
  static void installLauncher(Path container) throws IOException {
    try (InputStream in = AgentCommand.class.getResourceAsStream("/" + LAUNCHER)) {
      Files.copy(Objects.requireNonNull(in, LAUNCHER), container.resolve(LAUNCHER));
    }
  }

  /// The bind mounts for the agent's class path. The list alternates between a path on this machine
  /// and its name below `/opt/agent` in the container.
  static List<String> mounts() {
    List<String> pairs = new ArrayList<>();
    for (Path source : sources()) {
      pairs.add(source.toString());
      pairs.add(name(source, pairs.size() / 2));
    }
    return pairs;
  }

  /// The command that starts the agent inside the container.
  static List<String> command() {
    List<String> pairs = mounts();
    List<String> names = new ArrayList<>();
    for (int i = 1; i < pairs.size(); i += 2) {
      names.add("/opt/agent/" + pairs.get(i));
    }
    return List.of(
        "/bin/bash",
        "-p",
        "/" + LAUNCHER,
        "/opt/java/bin/java",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:-UsePerfData",
        "-Xmx48m",
        "--enable-native-access=ALL-UNNAMED",
        "-cp",
        names.stream().collect(Collectors.joining(":")),
        MAIN);
  }

  private static List<Path> sources() {
    return NEEDED.stream().map(AgentCommand::source).distinct().toList();
  }

  private static String name(Path source, int number) {
    return number + (source.toString().endsWith(".jar") ? ".jar" : "");
  }

  private static Path source(String className) {
    try {
      Class<?> found = Class.forName(className, false, AgentCommand.class.getClassLoader());
      return Path.of(found.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (ClassNotFoundException | URISyntaxException e) {
      throw new IllegalStateException(className + ": not on the class path", e);
    }
  }
}
