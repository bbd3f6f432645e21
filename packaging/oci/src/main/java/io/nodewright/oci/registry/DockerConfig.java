package io.nodewright.oci.registry;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads logins from Docker's `config.json`, or from Podman's `auth.json`, which has the same
/// format.
///
/// @param file need not exist
/// @param environment for credential helpers
record DockerConfig(Path file, Map<String, String> environment) {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String DOCKER_HUB = "docker.io";
  private static final String DOCKER_HUB_KEY = "https://index.docker.io/v1/";

  /// The credential helper's answer, or else the most specific entry for the repository.
  ///
  /// @throws IOException if the file is malformed or the helper fails
  Credentials credentials(String host, String repository) throws IOException {
    if (!Files.isRegularFile(file)) {
      return Credentials.NONE;
    }
    JsonNode config = read();
    Credentials stored = fromStore(config, normalize(host));
    if (stored.known()) {
      return stored;
    }
    JsonNode auths = config.path("auths");
    String image = normalize(host) + "/" + repository;
    for (int end = image.length(); end > 0; end = image.lastIndexOf('/', end - 1)) {
      for (String key : keysFor(image.substring(0, end), auths)) {
        Credentials found = fromEntry(auths.path(key), key);
        if (found.known()) {
          return found;
        }
      }
    }
    return Credentials.NONE;
  }

  private Credentials fromStore(JsonNode config, String host) throws IOException {
    JsonNode helpers = config.path("credHelpers");
    Optional<String> key = keysFor(host, helpers).stream().findFirst();
    String name = key.map(helpers::path).orElse(config.path("credsStore")).asString("");
    return name.isEmpty()
        ? Credentials.NONE
        : new CredentialStore("docker-credential-" + name, file, environment)
            .get(key.orElse(host.equals(DOCKER_HUB) ? DOCKER_HUB_KEY : host));
  }

  /// The keys that mean `name`, with an exact match first.
  private static List<String> keysFor(String name, JsonNode entries) {
    return entries.propertyNames().stream()
        .filter(key -> normalize(key).equals(name))
        .sorted(Comparator.comparing(key -> !key.equals(name)))
        .toList();
  }

  /// A URL stands for its host. Any other path limits a login to that namespace, as in Podman.
  private static String normalize(String key) {
    return key.toLowerCase(Locale.ROOT)
        .replaceFirst("^https?://([^/]*).*", "$1")
        .replaceFirst("(/v[12])?/$", "")
        .replaceFirst("^(index|registry-1)\\.docker\\.io(?=/|$)", DOCKER_HUB);
  }

  private JsonNode read() throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return JSON.readTree(in);
    } catch (JacksonException _) {
      // The parser's message may quote a password.
      throw new IOException(file + ": not JSON; correct the file, or remove it and log in again");
    }
  }

  private Credentials fromEntry(JsonNode entry, String name) throws IOException {
    String token = entry.path("identitytoken").asString("");
    if (!token.isEmpty()) {
      return new Credentials("", token);
    }
    String packed = entry.path("auth").asString("").replaceAll("[\r\n]", "");
    if (packed.isEmpty()) {
      return new Credentials(
          entry.path("username").asString(""), entry.path("password").asString(""));
    }
    try {
      String both = new String(Base64.getDecoder().decode(packed), StandardCharsets.UTF_8);
      int colon = both.indexOf(':');
      if (colon > 0) {
        return new Credentials(both.substring(0, colon), both.substring(colon + 1));
      }
    } catch (IllegalArgumentException _) {
      // Fall through to the error below, which does not reveal the secret value.
    }
    throw new IOException(
        file + ": auths." + name + ".auth: expected base64-encoded USER:PASSWORD");
  }
}
