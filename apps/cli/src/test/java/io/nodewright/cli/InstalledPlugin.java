package io.nodewright.cli;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Runs the plugin as users do: through the release archive's launcher, in its own process, with
/// only the jars that the archive contains.
final class InstalledPlugin {

  private static final Pattern SHIPPED =
      Pattern.compile(
          ".*/((cli|api|cel|engine|library|masking|agent|oci|proxy|packages)/target/classes|dev/cel/.*\\.jar|(guava|failureaccess|protobuf|antlr|threeten|"
              + "kubernetes|jackson|snakeyaml|bc|picocli|re2j|slf4j-api|"
              + "jmustache|okhttp|okio|kotlin|commons-|generator-annotations|nodewright-(api|cel|engine|library|masking|agent|oci|proxy|packages))[^/]*\\.jar)/?");

  private static final long TIMEOUT_SECONDS = 120;

  private final Path folder;

  /// Installs the launcher and jar into `folder`.
  InstalledPlugin(Path folder) {
    this.folder = folder;
    try {
      Files.createDirectories(folder.resolve("bin"));
      Files.createDirectories(folder.resolve("lib"));
      for (String name : List.of("kubectl-nodewright", "kubectl_complete-nodewright")) {
        Files.copy(
            Path.of(
                System.getProperty("project.root", "../.."), "apps/cli/src/main/launcher", name),
            folder.resolve("bin").resolve(name),
            StandardCopyOption.COPY_ATTRIBUTES,
            StandardCopyOption.REPLACE_EXISTING);
      }
      Files.createSymbolicLink(
          folder.resolve("bin/kubectl-skyhook"), Path.of("kubectl-nodewright"));
      Files.createSymbolicLink(folder.resolve("nodewright"), Path.of("bin/kubectl-nodewright"));
      writeJar(folder.resolve("lib/kubectl-nodewright.jar"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Writes a jar whose manifest only references the other jars, because the launcher expects a
  /// single jar.
  private static void writeJar(Path jar) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(
            Attributes.Name.CLASS_PATH,
            Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> SHIPPED.matcher(entry).matches())
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(Collectors.joining(" ")));
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
  }

  /// Runs the executable `name`, such as `bin/kubectl-nodewright`, with stdin closed.
  CommandResult run(String name, Map<String, String> environment, String... words) {
    PluginProcess running = start(name, environment, words);
    return running.awaitExit();
  }

  PluginProcess start(String name, Map<String, String> environment, String... words) {
    // Restore the default SIGINT handling. A build that runs in the background ignores SIGINT, and
    // its children inherit that.
    List<String> command = new ArrayList<>(List.of("env", "--default-signal=INT"));
    command.add(folder.resolve(name).toString());
    command.addAll(List.of(words));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().clear();
    builder.environment().put("PATH", "/usr/bin:/bin");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().putAll(environment);
    try {
      return new PluginProcess(builder.start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static final class PluginProcess {
    private final Process process;
    private final CompletableFuture<String> out;
    private final CompletableFuture<String> err;
    private final StringBuffer stdout = new StringBuffer();

    private PluginProcess(Process process) {
      this.process = process;
      out = reading(process.getInputStream(), stdout::append);
      err = reading(process.getErrorStream(), _ -> {});
    }

    /// The stdout output so far.
    String stdout() {
      return stdout.toString();
    }

    boolean isAlive() {
      return process.isAlive();
    }

    /// Sends SIGINT, as Ctrl-C does.
    void interrupt() {
      try {
        new ProcessBuilder("kill", "-INT", Long.toString(process.pid())).start().waitFor();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    /// Closes stdin and waits for the process to exit.
    CommandResult awaitExit() {
      try {
        process.getOutputStream().close();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
          process.destroyForcibly();
          throw new AssertionError("the process did not exit; stdout so far: " + stdout());
        }
        return new CommandResult(process.exitValue(), out.join(), err.join());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (InterruptedException e) {
        process.destroyForcibly();
        throw new IllegalStateException(e);
      }
    }

    private static CompletableFuture<String> reading(InputStream stream, Consumer<String> seen) {
      return CompletableFuture.supplyAsync(() -> read(stream, seen), Thread::startVirtualThread);
    }

    private static String read(InputStream stream, Consumer<String> seen) {
      ByteArrayOutputStream all = new ByteArrayOutputStream();
      byte[] some = new byte[4096];
      try (stream) {
        for (int count = stream.read(some); count >= 0; count = stream.read(some)) {
          all.write(some, 0, count);
          seen.accept(new String(some, 0, count, StandardCharsets.UTF_8));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return all.toString(StandardCharsets.UTF_8);
    }

    OutputStream input() {
      return process.getOutputStream();
    }
  }
}
