package io.nodewright.sandbox.image;

import io.nodewright.library.Catalog;
import io.nodewright.sandbox.process.FolderCopy;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/// Installs the agent into an image layer.
public final class AgentProgram {
  static final String MAIN = "io.nodewright.agent.AgentMain";

  /// One class from each jar that the agent needs.
  private static final List<String> NEEDED =
      List.of(MAIN, "io.nodewright.masking.Masker", "tools.jackson.core.JsonParser");

  private static final String FOLDER = "opt/nodewright-agent";

  /// The agent's JVM flags. An AOT cache is valid only for the flags that it was created with.
  public static final List<String> FLAGS =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          "-Xmx48m",
          "--enable-native-access=ALL-UNNAMED");

  /// The script that starts the agent in its image. It is installed only for this build's agent.
  private static final String LAUNCHER = "agent-launcher.sh";

  private AgentProgram() {}

  /// The entries of this JVM's class path that the agent needs.
  public static List<Path> currentBuild() {
    return NEEDED.stream().map(AgentProgram::source).toList();
  }

  /// Copies the agent's `classPath` and an AOT cache into `layer`.
  ///
  /// @param keep the AOT cache directory, shared between sandboxes
  /// @return the command that starts the agent
  static List<String> install(List<Path> classPath, Path layer, Path keep) throws IOException {
    Path folder = Files.createDirectories(layer.resolve(FOLDER));
    List<Path> jars = new ArrayList<>();
    for (Path source : classPath) {
      Path copy = folder.resolve(jars.size() + "-" + source.getFileName());
      FolderCopy.of(source, copy);
      jars.add(copy);
    }
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    List<String> start = new ArrayList<>();
    if (classPath.equals(currentBuild())) {
      Catalog.install(layer);
      try (InputStream in = AgentProgram.class.getResourceAsStream("/" + LAUNCHER)) {
        Files.copy(
            Objects.requireNonNull(in, LAUNCHER),
            folder.resolve(LAUNCHER),
            StandardCopyOption.REPLACE_EXISTING);
      }
      start.addAll(List.of("/bin/bash", "-p", "/" + FOLDER + "/" + LAUNCHER));
    }
    start.add("/opt/java/bin/java");
    start.addAll(FLAGS);
    for (Path cache : AgentAotCache.of(keep, command(java), jars)) {
      FolderCopy.of(cache, folder.resolve("agent.aot"));
      start.add("-XX:AOTCache=/" + FOLDER + "/agent.aot");
    }
    start.addAll(List.of("-cp", inContainer(jars), MAIN));
    return start;
  }

  /// Has another build's [Catalog] write its packages into `layer`.
  static void installLibrary(List<Path> classPath, Path layer) throws IOException {
    URL[] urls = new URL[classPath.size()];
    for (int i = 0; i < urls.length; i++) {
      urls[i] = classPath.get(i).toUri().toURL();
    }
    // With the default parent, this build's classes and packages would be found first.
    try (URLClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader())) {
      loader
          .loadClass(Catalog.class.getName())
          .getMethod("install", Path.class)
          .invoke(null, layer);
    } catch (ReflectiveOperationException e) {
      throw new IOException("cannot install the standard library of " + classPath, e);
    }
  }

  private static List<String> command(Path java) {
    List<String> words = new ArrayList<>(List.of(java.toString()));
    words.addAll(FLAGS);
    return words;
  }

  private static String inContainer(List<Path> jars) {
    return jars.stream()
        .map(jar -> "/" + FOLDER + "/" + jar.getFileName())
        .collect(Collectors.joining(":"));
  }

  private static Path source(String className) {
    try {
      Class<?> found = Class.forName(className, false, AgentProgram.class.getClassLoader());
      return Path.of(found.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(
          className + ": not on the class path; build the module nodewright-agent", e);
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }
}
