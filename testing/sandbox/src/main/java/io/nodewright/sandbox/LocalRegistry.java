package io.nodewright.sandbox;

import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import io.nodewright.sandbox.controlplane.FreePorts;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.ChildProcesses;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/// A real image registry on the loopback address, for tests.
public final class LocalRegistry implements AutoCloseable {
  public static final String USER = "writer";
  public static final String PASSWORD = "open-sesame";

  /// Both, as basic authentication and a Docker config encode them.
  public static final String LOGIN =
      Base64.getEncoder().encodeToString((USER + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));

  private static final String HASH = "$2a$05$UnQGIwr1M1X2sPcY/VWzFuXUMqpsnASy2DT4sA0LMA.22iqUxgzxq";

  private final String address = "127.0.0.1:" + FreePorts.reserve();
  private final Process process;

  /// Starts a registry that requires the [#LOGIN].
  public static LocalRegistry start(Path folder) throws IOException {
    Path users = Files.writeString(folder.resolve("htpasswd"), USER + ":" + HASH + "\n");
    return new LocalRegistry(
        folder, "auth: {htpasswd: {realm: test, path: '%s'}}".formatted(users), "");
  }

  /// Starts a registry that leaves authentication to a proxy, and does not redirect past it.
  public static LocalRegistry behindProxy(Path folder) throws IOException {
    return new LocalRegistry(folder, "", ", relativeurls: true");
  }

  private LocalRegistry(Path folder, String auth, String httpOptions) throws IOException {
    Path program =
        KubeBinaries.of(System.getenv())
            .provide(List.of(KubeProgram.REGISTRY))
            .resolve(KubeProgram.REGISTRY.name());
    Path config =
        Files.writeString(
            folder.resolve("registry.yaml"),
            """
            version: 0.1
            storage: {filesystem: {rootdirectory: '%s'}}
            http: {addr: '%s'%s}
            %s
            """
                .formatted(folder.resolve("data"), address, httpOptions, auth));
    ProcessBuilder builder =
        new ProcessBuilder(program.toString(), "serve", config.toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("registry.log").toFile());
    builder.environment().clear();
    builder.environment().put("OTEL_TRACES_EXPORTER", "none");
    process = ChildProcesses.start(builder);
    Await.until("the registry answers", Duration.ofMinutes(1), this::answers);
  }

  /// The registry's `host:port`.
  public String address() {
    return address;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  private boolean answers() {
    try {
      URI uri = URI.create("http://" + address + "/v2/");
      return ((HttpURLConnection) uri.toURL().openConnection()).getResponseCode() > 0;
    } catch (IOException e) {
      return false; // not listening yet
    }
  }
}
