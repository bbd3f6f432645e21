package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks the authentication and impersonation headers that each kind of kubeconfig user produces.
class CredentialsTest {

  private final FakeApiServer cluster = new FakeApiServer("nodewright.nvidia.com");

  @TempDir Path folder;

  CredentialsTest() {
    cluster.answers("GET /api/v1/nodes", "{\"metadata\":{},\"items\":[]}");
    cluster.answers(
        "GET /apis/nodewright.nvidia.com/v1alpha1/nodewrights", "{\"metadata\":{},\"items\":[]}");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  static Stream<Arguments> users() {
    return Stream.of(
        arguments(
            "a relative token file is resolved against the kubeconfig",
            "\"tokenFile\":\"token\"",
            "written"),
        arguments(
            "a token file takes precedence over a token",
            "\"token\":\"t\",\"tokenFile\":\"token\"",
            "written"),
        arguments(
            "the token is used if the token file is missing",
            "\"token\":\"t\",\"tokenFile\":\"none\"",
            "t"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("users")
  @DisplayName("a token file is read as kubectl reads it")
  void tokenFile(String rule, String user, String token) throws IOException {
    Files.writeString(folder.resolve("token"), "written\n");
    CommandResult result = runAs(user);
    assertEquals(0, result.code(), result::err);
    assertEquals(Set.of("Bearer " + token), Set.copyOf(cluster.headers("Authorization")));
  }

  @Test
  @DisplayName("an unreadable token file produces a one-line error before any request")
  void noTokenFile() throws IOException {
    String named = "user \"u\": token file \"" + folder.resolve("token") + "\" cannot be read: ";
    CommandResult result = runAs("\"tokenFile\":\"token\"");
    assertEquals(1, result.code());
    assertEquals("Error: " + named + "no such file\n", result.err());
    Files.writeString(folder.resolve("token"), "\n");
    assertEquals("Error: " + named + "it is empty\n", runAs("\"tokenFile\":\"token\"").err());
    assertEquals(0, cluster.calls().size());
  }

  @Test
  @DisplayName("impersonation sends the user, UID and groups")
  void impersonated() throws IOException {
    CommandResult result =
        runAs("\"token\":\"t\",\"as\":\"ann\",\"as-uid\":\"1-2\",\"as-groups\":[\"ops\"]");
    assertEquals(0, result.code(), result::err);
    assertEquals(Set.of("ann"), Set.copyOf(cluster.headers("Impersonate-User")));
    assertEquals(Set.of("1-2"), Set.copyOf(cluster.headers("Impersonate-Uid")));
    assertEquals(Set.of("ops"), Set.copyOf(cluster.headers("Impersonate-Group")));
  }

  @Test
  @DisplayName(
      "a credential plugin receives its request, arguments and environment, and may write to stderr")
  void plugin() throws IOException {
    script(
        """
        echo 'a new version is available' >&2
        case $KUBERNETES_EXEC_INFO in *'"kind":"ExecCredential"'*) ;; *) exit 3 ;; esac
        printf '{"apiVersion":"client.authentication.k8s.io/v1","status":{"token":"%s|%s|%s"}}' "$1" "$2" "$STAGE"
        """);
    CommandResult result =
        runAs(exec(",\"args\":[\"a b\",\"$HOME\"],\"env\":[{\"name\":\"STAGE\",\"value\":\"x\"}]"));
    assertEquals(0, result.code(), result::err);
    assertEquals(Set.of("Bearer a b|$HOME|x"), Set.copyOf(cluster.headers("Authorization")));
  }

  @Test
  @DisplayName(
      "a failing or missing credential plugin produces a one-line error before any request")
  void noPlugin() throws IOException {
    String named = "Error: user \"u\": credential plugin \"./plugin\" ";
    String hint = ",\"installHint\":\"get it from\\nexample.org\\n\"";
    CommandResult missing = runAs(exec(hint));
    assertEquals(1, missing.code());
    assertEquals(named + "is not installed; get it from example.org\n", missing.err());
    script("exit 254");
    assertEquals(named + "failed with exit code 254\n", runAs(exec("")).err());
    script("echo please log in");
    assertEquals(
        named + "did not return an ExecCredential in JSON or YAML\n", runAs(exec("")).err());
    script("true");
    assertEquals(
        named + "did not return an ExecCredential in JSON or YAML\n", runAs(exec("")).err());
    script("echo '{\"apiVersion\":\"client.authentication.k8s.io/v1\",\"status\":{}}'");
    assertEquals(
        named + "returned neither a token nor a certificate and its key\n", runAs(exec("")).err());
    assertEquals(0, cluster.calls().size());
  }

  @Test
  void aPluginMayReturnYaml() throws IOException {
    script("echo 'apiVersion: client.authentication.k8s.io/v1\nstatus:\n  token: abc'");
    CommandResult result = runAs(exec(""));
    assertEquals(0, result.code(), result::err);
    assertEquals(Set.of("Bearer abc"), Set.copyOf(cluster.headers("Authorization")));
  }

  private void script(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("plugin"), "#!/bin/sh\n" + text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /// The JSON of a kubeconfig user whose credential plugin is `./plugin`.
  private static String exec(String more) {
    return "\"exec\":{\"apiVersion\":\"client.authentication.k8s.io/v1\",\"command\":\"./plugin\""
        + more
        + "}";
  }

  private CommandResult runAs(String user) throws IOException {
    String given = Files.readString(Path.of(cluster.environment().get("KUBECONFIG")));
    Path file = Files.writeString(folder.resolve("config"), given.replace("\"token\":\"t\"", user));
    return CommandResult.of(
        Map.of("KUBECONFIG", file.toString(), "HOME", folder.toString()), "node", "status");
  }
}
