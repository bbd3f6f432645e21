package io.nodewright.systemtest.checkout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.nodewright.sandbox.process.Commands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Installs packages without a conda client: with the real pip and py-rattler, from a local
/// channel.
@Tag("extended")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class FallbackInstallerTest {
  private final ScratchCheckout checkout;
  private final Path channel;
  private final Path script;
  private final HttpServer server;
  private final List<String> index = new ArrayList<>();

  FallbackInstallerTest(@TempDir Path directory) throws IOException {
    checkout = new ScratchCheckout(directory);
    script = checkout.root.resolve("tools/conda-install");
    channel = Files.createDirectories(directory.resolve("conda-forge/noarch"));
    server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            directory,
            SimpleFileServer.OutputLevel.NONE);
    server.start();
  }

  @BeforeEach
  void providePython() throws IOException {
    String python =
        Commands.run(
                new ProcessBuilder(
                    "sh",
                    "-c",
                    "python3 -c 'import pip, sys; print(sys.executable)' 2>/dev/null || true"))
            .strip();
    assumeTrue(!python.isEmpty(), "needs Python with pip");
    checkout.program("conda", "exit 127"); // a shim without a client
    checkout.program("python3", "exec '" + python + "' \"$@\"");
  }

  @AfterEach
  void stopChannel() {
    server.stop(0);
  }

  @Test
  void installsOnlyWhatIsPinned() throws IOException {
    publish("zlib", "");
    pin("openjdk", publish("openjdk", "\"zlib\""));
    pin("maven", publish("maven", "\"openjdk\""));
    publish("rebuilt", "");
    pin("rebuilt", "0".repeat(64));
    pin("swapped", publish("swapped", ""));
    Files.write(archive("swapped"), Files.readAllBytes(archive("rebuilt")));

    assertInstalls("maven", prefix("maven") + "\nexit 0\n");
    assertEquals("maven\n", Files.readString(prefix("maven").resolve("bin/maven")));
    assertFalse(Files.exists(prefix("maven").resolve("bin/openjdk")));
    assertInstalls("openjdk", "exit 0\n");
    assertTrue(Files.exists(prefix("openjdk").resolve("bin/zlib")));
    assertInstalls("rebuilt", "does not have the pinned SHA-256");
    assertFalse(Files.exists(prefix("rebuilt")));
    assertInstalls("swapped", "could not install swapped");
    assertInstalls("etcd", "the channel has no etcd");
  }

  @Test
  void refusesALibraryWithAnotherHash() throws IOException {
    Files.writeString(
        script,
        Files.readString(script)
            .replaceFirst("RATTLER_SHA256=\\w+", "RATTLER_SHA256=" + "0".repeat(64)));

    assertInstalls("maven", "DO NOT MATCH THE HASHES");
  }

  private void assertInstalls(String name, String expected) throws IOException {
    String output =
        checkout.run(
            "PIP_USER=true PIP_PREFIX=~/pip PIP_REQUIRE_VIRTUALENV=true CONDA_CHANNEL_ALIAS=http://localhost:%d tools/conda-install %s"
                .formatted(server.getAddress().getPort(), name));
    assertTrue(output.contains(expected), output);
  }

  /// Adds a package with one file to the channel, and returns its SHA-256.
  private String publish(String name, String depends) throws IOException {
    String fields =
        """
        "name": "%s", "version": "1", "build": "0", "build_number": 0, "subdir": "noarch", "depends": [%s]
        """
            .formatted(name, depends);
    checkout.run(
        """
        name=%s; mkdir -p $name/{bin,info} && cd $name
        echo $name >bin/$name; echo bin/$name >info/files; echo '{%s}' >info/index.json
        python3 -m tarfile --create %s bin info
        """
            .formatted(name, fields, Commands.quote(archive(name))));
    String sha256 =
        Commands.run(new ProcessBuilder("sha256sum", archive(name).toString())).substring(0, 64);
    index.add(
        "\"%s\": {%s, \"sha256\": \"%s\"}".formatted(archive(name).getFileName(), fields, sha256));
    Files.writeString(
        channel.resolve("repodata.json"), "{\"packages\": {" + String.join(",", index) + "}}");
    return sha256;
  }

  private void pin(String name, String sha256) throws IOException {
    Files.writeString(
        script, Files.readString(script).replace("PINS='", "PINS='\n" + name + " 1 0 " + sha256));
  }

  private Path archive(String name) {
    return channel.resolve(name + "-1-0.tar.bz2");
  }

  private Path prefix(String name) {
    return checkout.home.resolve(".cache/nodewright/conda/" + name + "-1");
  }
}
