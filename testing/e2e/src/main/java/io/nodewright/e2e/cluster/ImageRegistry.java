package io.nodewright.e2e.cluster;

import io.nodewright.e2e.machine.Addresses;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.ChildProcesses;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// A container registry that only this machine and the test nodes can reach.
public final class ImageRegistry implements AutoCloseable {
  public static final String ADDRESS = Addresses.HOST + ":5000";

  private static final Duration READY_WITHIN = Duration.ofSeconds(30);

  private final ProcessBuilder command;
  private Process process;

  private ImageRegistry(ProcessBuilder command) throws IOException {
    this.command = command;
    this.process = launch(command);
  }

  /// Starts an empty registry and waits until it is ready.
  public static ImageRegistry start(Path program, Path folder) throws IOException {
    Files.createDirectories(folder);
    Path config =
        Files.writeString(
            folder.resolve("config.yml"),
            """
            version: 0.1
            storage: {filesystem: {rootdirectory: %s}}
            http: {addr: "%s"}
            """
                .formatted(folder.resolve("data"), ADDRESS));
    ProcessBuilder builder =
        new ProcessBuilder(program.toString(), "serve", config.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("registry.log").toFile());
    builder.environment().clear();
    builder.environment().put("OTEL_TRACES_EXPORTER", "none");
    return new ImageRegistry(builder);
  }

  /// Starts the registry again after [#close], with the images that it had.
  public void restart() throws IOException {
    process = launch(command);
  }

  private static Process launch(ProcessBuilder command) throws IOException {
    Process started = ChildProcesses.start(command);
    try {
      Await.until("the registry responds", READY_WITHIN, ImageRegistry::answers);
    } catch (IllegalStateException e) {
      started.destroyForcibly();
      throw e;
    }
    return started;
  }

  @Override
  public void close() {
    process.destroyForcibly();
    process.onExit().join();
  }

  private static boolean answers() {
    try {
      URI uri = URI.create("http://" + ADDRESS + "/v2/");
      return ((HttpURLConnection) uri.toURL().openConnection()).getResponseCode() == 200;
    } catch (IOException e) {
      return false; // not listening yet
    }
  }
}
