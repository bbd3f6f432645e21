package io.nodewright.oci.registry;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Runs a Docker credential helper.
///
/// @param config the file that names the helper
record CredentialStore(String program, Path config, Map<String, String> environment) {
  private static final String TOKEN_USER = "<token>";

  /// The stored login, or [Credentials#NONE] if the helper reports that it has none.
  ///
  /// @throws IOException if the helper fails for any other reason
  Credentials get(String server) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(executable().toString(), "get")
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putAll(environment);
    Process process = builder.start();
    try (OutputStream input = process.getOutputStream()) {
      input.write(server.getBytes(StandardCharsets.UTF_8));
    } catch (IOException _) {
      // The helper exited without reading. Its output says why.
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int code = process.onExit().join().exitValue();
    if (code == 0) {
      return parse(output);
    }
    if (output.contains("credentials not found")) {
      return Credentials.NONE;
    }
    throw failure(
        "failed for %s with exit code %d%s"
            .formatted(server, code, new ErrorText().reason(output)));
  }

  private Path executable() throws IOException {
    return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
        .filter(directory -> !directory.isEmpty())
        .map(directory -> Path.of(directory, program))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> failure("is not on the PATH"));
  }

  private Credentials parse(String output) throws IOException {
    try {
      JsonNode entry = JsonMapper.shared().readTree(output);
      String user = entry.path("Username").asString("");
      return new Credentials(
          user.equals(TOKEN_USER) ? "" : user, entry.path("Secret").asString(""));
    } catch (JacksonException _) {
      throw failure("did not return JSON"); // the output may be a password
    }
  }

  private IOException failure(String what) {
    return new IOException(
        "credential helper %s %s; fix it, or remove it from %s".formatted(program, what, config));
  }
}
