package io.nodewright.operator.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// The credentials for an HTTP server, read from a mounted Secret. A missing key reads as an empty
/// string.
public final class HttpCredentials {
  private final String token;
  private final String username;
  private final String password;
  private final ClientTls tls;

  private HttpCredentials(Path directory) throws IOException {
    token = file(directory, "token");
    username = file(directory, "username");
    password = file(directory, "password");
    tls =
        new ClientTls(
            file(directory, "ca.crt"), file(directory, "tls.crt"), file(directory, "tls.key"));
  }

  public static HttpCredentials read(Path directory) throws IOException {
    HttpCredentials credentials = new HttpCredentials(directory);
    if (!credentials.token.matches("\\p{Graph}*")) {
      // Check the token here, because the HTTP client's own error message would reveal it.
      throw new IOException("the token contains spaces or non-ASCII characters");
    }
    return credentials;
  }

  /// The value of the `Authorization` header. A token takes precedence over a password.
  public Optional<String> authorization() {
    if (!token.isEmpty()) {
      return Optional.of("Bearer " + token);
    }
    return Optional.of(basic()).filter(basic -> !basic.isEmpty()).map(basic -> "Basic " + basic);
  }

  public ClientTls tls() {
    return tls;
  }

  /// The values to redact from messages.
  public List<String> secrets() {
    return List.of(token, password, basic());
  }

  private String basic() {
    return username.isEmpty() && password.isEmpty()
        ? ""
        : Base64.getEncoder()
            .encodeToString((username + ":" + password).getBytes(StandardCharsets.UTF_8));
  }

  private static String file(Path directory, String name) throws IOException {
    Path file = directory.resolve(name);
    return Files.exists(file) ? Files.readString(file).strip() : "";
  }
}
