package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Kubeconfig variants, the flags that override them, and OIDC refresh.
class KubeconfigTest {

  private static final String CONFIG =
      """
      current-context: c
      contexts:
      - {name: c, context: {cluster: c, user: u}}
      clusters:
      - {name: c, cluster: {server: "SERVER"}}
      users:
      - {name: other, user: &shared {token: other}}
      - {name: u, user: {token: t}}
      """;

  private final FakeApiServer cluster = new FakeApiServer("nodewright.nvidia.com");

  @TempDir Path folder;

  KubeconfigTest() {
    cluster.pages("GET /api/v1/nodes", List.of());
    cluster.pages("GET /apis/nodewright.nvidia.com/v1alpha1/nodewrights", List.of());
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  static Stream<Arguments> variants() {
    return Stream.of(
        arguments("merge key", CONFIG.replace("token: t", "<<: *shared"), "", "other"),
        arguments("byte order mark and CRLF", "\uFEFF" + CONFIG.replace("\n", "\r\n"), "", "t"),
        arguments("two documents", "---\n" + CONFIG + "---\nx: y\n", "", "t"),
        arguments(
            "empty fields",
            CONFIG.replace("token: t", "token: t, client-key: '', exec: ~"),
            "",
            "t"),
        arguments(
            "YAML 1.1 boolean",
            CONFIG.replace("{server", "{disable-compression: yes, server"),
            "",
            "t"),
        arguments("4 MB", CONFIG + ("- {name: " + "x".repeat(4000) + "}\n").repeat(1000), "", "t"),
        arguments("--user", CONFIG, " --user other", "other"),
        arguments("--token", CONFIG, " --token given", "given"),
        arguments("--cluster", CONFIG.replace("cluster: c", "cluster: gone"), " --cluster c", "t"),
        arguments("--server", "# empty\n", " -s SERVER --token given", "given"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("variants")
  void sendsTheToken(String name, String config, String flags, String token) throws IOException {
    CommandResult result = run(config, flags);
    assertEquals(0, result.code(), result::err);
    assertEquals(Set.of("Bearer " + token), Set.copyOf(cluster.headers("Authorization")));
  }

  @Test
  void requestTimeoutApplies() throws IOException {
    cluster.answersAfter(Duration.ofMinutes(1), "GET /apis", "{}");
    assertTrue(run(CONFIG, " --request-timeout 50ms").err().contains("within 50ms"));
  }

  @Test
  void serverMessagesCannotControlTheTerminal() throws IOException {
    String message = "\\u001b[2J\\u009b\\u000d\\u202e";
    cluster.refuses("GET /apis", 403, message);
    assertEquals("Error: " + message + "\n", run(CONFIG, "").err());
  }

  @Test
  void expiredOidcTokenIsRefreshedOnceAndSaved() throws IOException {
    String config =
        CONFIG.replace(
            "token: t",
            "auth-provider: {name: oidc, config: {idp-issuer-url: 'SERVER', client-id: a,"
                + " refresh-token: first, id-token: "
                + jwt(1)
                + "}}");
    cluster.answers(
        "GET /.well-known/openid-configuration",
        "{\"token_endpoint\":\"" + cluster.address() + "/token\"}");
    CommandResult rejected = run(config, "");
    assertTrue(rejected.err().endsWith("did not issue a new token; log in again\n"), rejected::err);
    String fresh = jwt(Instant.now().getEpochSecond() + 3600);
    cluster.answers("POST /token", "{\"id_token\":\"" + fresh + "\",\"refresh_token\":\"second\"}");

    assertEquals(0, run(config, "").code());
    String saved = Files.readString(folder.resolve("config"));
    assertEquals(0, run(saved, "").code());

    assertTrue(saved.contains("refresh-token: second") && saved.contains("token: other"), saved);
    assertEquals("Bearer " + fresh, cluster.headers("Authorization").getLast());
    assertEquals(
        2, Collections.frequency(cluster.calls(), "POST /token"), "one rejected, one granted");
  }

  private static String jwt(long expiry) {
    String claims = "{\"sub\":\"??????\",\"exp\":" + expiry + "}";
    return "e30."
        + Base64.getUrlEncoder()
            .withoutPadding()
            .encodeToString(claims.getBytes(StandardCharsets.UTF_8))
        + ".x";
  }

  private CommandResult run(String config, String flags) throws IOException {
    Path file =
        Files.writeString(folder.resolve("config"), config.replace("SERVER", cluster.address()));
    return CommandResult.of(
        Map.of("KUBECONFIG", file.toString()),
        ("node status" + flags.replace("SERVER", cluster.address())).split(" ", -1));
  }
}
