package io.nodewright.sandbox;

import io.nodewright.sandbox.binaries.ProgramCache;
import io.nodewright.sandbox.process.AotCache;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.ChildProcesses;
import io.nodewright.sandbox.process.SourceCheckout;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the operator's command line, probes its readiness and creates its AOT cache.
final class OperatorProgram {
  private static final String MAIN = "io.nodewright.operator.OperatorMain";
  private static final Duration READY_WITHIN = Duration.ofSeconds(30);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
  private static final Path CACHES =
      ProgramCache.caches(System.getenv()).resolve("nodewright-operator");

  private final Path folder;

  private final Map<String, String> environment;

  OperatorProgram(Path folder, Map<String, String> environment) {
    this.folder = folder;
    this.environment = environment;
  }

  /// The command that starts the operator on `classPath`, with an AOT cache if there is one.
  static List<String> command(List<Path> classPath) throws IOException {
    List<String> command = new ArrayList<>(jvm());
    for (Path cache : AotCache.find(CACHES, jvm(), classPath)) {
      command.add("-XX:AOTCache=" + cache);
    }
    command.addAll(List.of("-cp", joined(classPath), MAIN));
    return command;
  }

  /// Creates the AOT cache, unless it exists.
  void createAotCache() throws IOException {
    createAotCache(this::train);
  }

  /// Creates the AOT cache by running `training`, unless the cache exists.
  static void createAotCache(AotCache.Training training) throws IOException {
    AotCache.of(CACHES, jvm(), currentBuild(), training);
  }

  /// The command of a training run.
  ///
  /// @param argument the JVM option that writes the cache
  static List<String> trainingCommand(String argument) {
    List<String> command = new ArrayList<>(jvm());
    command.addAll(List.of(argument, "-cp", joined(currentBuild()), MAIN));
    return command;
  }

  /// The AOT training run: starts the operator, then stops it cleanly to release its lease.
  private void train(String argument) throws IOException {

    Path log = folder.resolve("logs/operator-training.log");
    Files.createDirectories(log.getParent());
    Process process = ChildProcesses.start(builder(trainingCommand(argument), log));
    try {
      Await.until(
          "the operator is ready for the AOT training run",
          READY_WITHIN,
          () -> !process.isAlive() || ready());
    } catch (IllegalStateException e) {
      process.destroyForcibly(); // continue without a cache; the training log has the cause
      return;
    }
    process.destroy();
    AotCache.awaitEnd(process);
  }

  /// Whether the readiness probe succeeds.
  boolean ready() {
    URI probe = URI.create("http://" + environment.get("PROBE_PORT") + "/readyz");
    try {
      HttpURLConnection connection = (HttpURLConnection) probe.toURL().openConnection();
      connection.setReadTimeout((int) PROBE_TIMEOUT.toMillis());
      return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
    } catch (IOException e) {
      return false; // not listening yet
    }
  }

  ProcessBuilder builder(List<String> words, Path log) {
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().clear();
    builder.environment().put("LANG", "C.UTF-8"); // Java needs it for non-ASCII paths
    builder.environment().putAll(environment);
    return builder;
  }

  private static List<String> jvm() {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:+UseSerialGC",
        // On few cores, the C2 compiler costs more CPU time than it saves.
        "-XX:TieredStopAtLevel=1",
        "-Xmx256m",
        "--enable-native-access=ALL-UNNAMED");
  }

  /// The class path of this build's operator. Uses the image's jars if the build has collected them
  /// in `image-lib`. Otherwise uses this JVM's class path. If the operator itself is a jar, drops
  /// the directories from that class path, because the JVM cannot create an AOT cache with them.
  static List<Path> currentBuild() {
    Path source = source();
    Path libraries = source.resolveSibling("image-lib");
    if (Files.isRegularFile(source) && Files.isDirectory(libraries)) {
      try (Stream<Path> files = Files.walk(libraries)) {
        return Stream.concat(
                Stream.of(source), files.filter(file -> file.toString().endsWith(".jar")).sorted())
            .toList();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    List<Path> all =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .toList();
    return Files.isRegularFile(source) ? all.stream().filter(Files::isRegularFile).toList() : all;
  }

  private static Path source() {
    try {
      Class<?> main = Class.forName(MAIN, false, OperatorProgram.class.getClassLoader());
      return SourceCheckout.locationOf(main);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(
          MAIN + ": not on the class path; build the module nodewright-operator", e);
    }
  }

  private static String joined(List<Path> classPath) {
    return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }
}
