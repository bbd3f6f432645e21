package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.cli.cluster.ApiClient;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.KubeconfigOverrides;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.HostPrograms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/// Gives each kubeconfig to kubectl and to the plugin, against a real API server. The certificate
/// belongs to an administrator, and the token to a ServiceAccount that the server's refusal names.
@Tag("sandbox")
@ExtendWith(ApiServerFixture.SharedResolver.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KubectlParityTest {
  private static final String CA = "certificate-authority: ca.crt";
  private static final String KEYS =
      "\"clientCertificateData\": CERT_JSON, \"clientKeyData\": KEY_JSON";
  private static final String TOKEN = "\"token\": \"ROBOT_TOKEN\"";

  private final Map<String, String> values = new LinkedHashMap<>();
  private final Path folder;
  private final Path kubectl;

  KubectlParityTest(ApiServerFixture cluster, @TempDir Path folder) throws IOException {
    this.folder = folder;
    kubectl = cluster.sandbox().options().provideBinaries().resolve("kubectl");
    cluster
        .clean()
        .sandbox()
        .apply("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: robot, namespace: default}");
    Path admin = cluster.sandbox().kubeconfig();
    JsonNode config = new YAMLMapper().readTree(admin);
    String ca = define("CA", config.findValue("certificate-authority-data"));
    String certificate = define("CERT", config.findValue("client-certificate-data"));
    String key = define("KEY", config.findValue("client-key-data"));
    values.put("SERVER_URL", config.findValue("server").stringValue());
    values.put(
        "ROBOT_TOKEN", kubectl("create token robot -n default --kubeconfig " + admin).strip());
    values.put("EXEC_V1", "command: ./login, apiVersion: client.authentication.k8s.io/v1");
    values.put("FOLDER/", folder + "/");
    write("cluster/ca.crt", ca);
    write("cluster/mixed.pem", "# the CA\n" + key + ca + "the end\n");
    write("both.pem", certificate + key);
    write("windows.pem", (key + "Bag Attributes\n" + certificate).replace("\n", "\r\n"));
    write(
        "login",
        """
        #!/bin/sh
        cd "$(dirname "$0")" || exit
        echo run >>runs
        printf '[%s, "%s", "%s"]' "$KUBERNETES_EXEC_INFO" "${PROFILE-unset}" "$#:$*" >request
        version=v1
        case $KUBERNETES_EXEC_INFO in *v1beta1*) version=v1beta1 ;; esac
        status=$(cat status) || exit
        [ ! -e next ] || mv next status
        printf '{"kind": "ExecCredential", "apiVersion": "client.authentication.k8s.io/%s", "status": {%s}}' "$version" "$status"
        """);
    Files.setPosixFilePermissions(
        folder.resolve("login"), PosixFilePermissions.fromString("rwx------"));
  }

  static Stream<Arguments> kubeconfigs() {
    String exec = "exec: {EXEC_V1, interactiveMode: Never}";
    String informed = "exec: {EXEC_V1, interactiveMode: IfAvailable, provideClusterInfo: true}";
    String files = "client-certificate: both.pem, client-key: both.pem";
    String extension =
        ", disable-compression: true, extensions: [{name: other, extension: {a: b}}, {name: client.authentication.k8s.io/exec, extension: {shootRef: {name: gpu}}}]";
    return Stream.of(
        arguments("a token", CA, "token: ROBOT_TOKEN", "", "", "robot"),
        arguments("a wrong token", CA, "token: wrong", "", "", "rejected"),
        arguments("one PEM file", CA, files, "", "", "admin"),
        arguments("CRLF and text in PEM", CA, files.replace("both", "windows"), "", "", "admin"),
        arguments(
            "a key in the CA file", CA.replace("ca.crt", "mixed.pem"), files, "", "", "admin"),
        arguments(
            "wrapped base64",
            "certificate-authority-data: CA_WRAPPED",
            "client-certificate-data: CERT_WRAPPED, client-key-data: KEY_WRAPPED",
            "",
            "",
            "admin"),
        arguments("an unknown CA", "", "token: ROBOT_TOKEN", "", "", "error"),
        arguments("impersonation", CA, files + ", as: robot", "", "", "robot"),
        arguments(
            "--token, undefined user", CA, "", "", " --context=d --token=ROBOT_TOKEN", "robot"),
        arguments("exec token", CA, exec, TOKEN, "", "robot"),
        arguments("exec certificate", CA, exec, KEYS, "", "admin"),
        arguments("exec token and certificate", CA, exec, KEYS + "," + TOKEN, "", "admin"),
        arguments(
            "exec with SNI", CA + ", tls-server-name: localhost", informed, KEYS, "", "admin"),
        arguments("exec v1beta1", CA, "exec: {EXEC_V1beta1}", TOKEN, "", "robot"),
        arguments("exec cluster config", CA + extension, informed, TOKEN, "", "robot"),
        arguments("exec config not asked for", CA + extension, exec, TOKEN, "", "robot"),
        arguments(
            "exec without a CA", "insecure-skip-tls-verify: true", informed, KEYS, "", "admin"),
        arguments(
            "exec nulls",
            CA,
            exec.replace("}", ", env: [{name: PROFILE}], args: [a, null]}"),
            TOKEN,
            "",
            "robot"),
        arguments("exec needs a terminal", CA, exec.replace("Never", "Always"), TOKEN, "", "error"),
        arguments("exec without a command", CA, "exec: {}", TOKEN, "", "error"),
        arguments("exec returns nothing", CA, exec, "", "", "error"),
        arguments("exec key alone", CA, exec, TOKEN + ",\"clientKeyData\": KEY_JSON", "", "error"),
        arguments("exec wrong token", CA, exec, "\"token\": \"wrong\"", "", "rejected"),
        arguments("a certificate replaces exec", CA, exec + "," + files, "", "", "admin"),
        arguments("--token replaces exec", CA, exec, KEYS, " --token=ROBOT_TOKEN", "robot"),
        arguments(
            "--client-key replaces exec",
            CA,
            exec,
            "",
            " --client-certificate=FOLDER/both.pem --client-key=FOLDER/both.pem",
            "admin"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("kubeconfigs")
  void sameResult(
      String rule, String cluster, String user, String status, String flags, String expected)
      throws IOException {
    configure(cluster, user, status);
    String reference = kubectl("get --raw /api/v1/nodes" + expand(flags));
    assertEquals(expected, outcome(reference), reference);
    JsonNode request = takeRequest();

    CommandResult result =
        CommandResult.of(environment(), expand("node status" + flags).split(" ", -1));

    assertEquals(expected, outcome(result.err()), result::err);
    assertFalse(result.err().contains("Exception"), result::err);
    assertEquals(request, takeRequest(), rule);
  }

  @ParameterizedTest
  @ValueSource(strings = {KEYS, TOKEN})
  void rejectedCredentialsAreRenewedOnce(String renewed) throws IOException {
    configure(CA, "exec: {EXEC_V1beta1}", "\"token\": \"revoked\"");
    write("next", renewed);
    String output = CommandResult.of(environment(), "node", "status").err();
    assertEquals(renewed.equals(KEYS) ? "admin" : "robot", outcome(output), output);
    assertEquals(2, Files.readAllLines(folder.resolve("runs")).size());
  }

  @Test
  void anExpiredCertificateDoesNotLiveOnInAConnection() throws IOException {
    configure(
        CA,
        "exec: {EXEC_V1beta1}",
        KEYS + ",\"expirationTimestamp\": \"2020-01-01T00:00:00+02:00\"");
    try (ApiClient api =
        ApiClient.connect(
            new KubeconfigOverrides(Map.of(), List.of()),
            "test",
            Duration.ofMinutes(1),
            environment(),
            _ -> {},
            _ -> {})) {
      assertTrue(api.json("/api/v1/nodes").has("items"));
      write("status", "");
      assertTrue(assertThrows(ApiFailure.class, () -> api.get("/api/v1/nodes")).temporary());
      write("status", TOKEN);
      assertEquals(
          "robot", outcome(assertThrows(ApiFailure.class, () -> api.get("/api/v1/nodes")).line()));
    }
  }

  @Test
  void aPluginMayPromptWhenOnlyStdinIsATerminal() throws IOException {
    assumeTrue(HostPrograms.find("script").isPresent(), "needs script, from util-linux");
    configure(CA, "exec: {EXEC_V1, interactiveMode: Always}", KEYS);
    String plugin =
        "%s/bin/java -XX:TieredStopAtLevel=1 %s node status"
            .formatted(System.getProperty("java.home"), CliMain.class.getName());
    for (String line : List.of(kubectl + " get --raw /api/v1/nodes", plugin)) {
      ProcessBuilder terminal = new ProcessBuilder("script", "-qc", line + " | cat", "/dev/null");
      terminal.environment().putAll(environment());
      terminal.environment().put("CLASSPATH", System.getProperty("java.class.path"));
      String output = Commands.run(terminal);
      assertEquals("admin", outcome(output), output);
      assertTrue(takeRequest().at("/0/spec/interactive").booleanValue(), line);
    }
  }

  private static String outcome(String output) {
    if (output.contains("NodeList") || output.contains("No resources found")) {
      return "admin";
    }
    if (output.contains("robot\" cannot list")) {
      return "robot";
    }
    return output.contains("Unauthorized") ? "rejected" : "error";
  }

  /// The cluster and the user are in different directories, to test relative paths.
  private void configure(String cluster, String user, String status) throws IOException {
    write(
        "cluster/config",
        "clusters: [{name: k, cluster: {server: 'SERVER_URL', %s}}]".formatted(cluster));
    write(
        "config",
        """
        current-context: c
        contexts: [{name: c, context: {cluster: k, user: u}}, {name: d, context: {cluster: k, user: x}}]
        users: [{name: u, user: {%s}}]
        """
            .formatted(user));
    write("status", status);
    write("runs", "");
    write("request", "null");
  }

  /// What the credential plugin was last given; JSON null if it did not run.
  private JsonNode takeRequest() throws IOException {
    JsonNode request = JsonMapper.shared().readTree(folder.resolve("request"));
    write("request", "null");
    return request;
  }

  private Map<String, String> environment() {
    return Map.of(
        "KUBECONFIG", folder + "/config:" + folder + "/cluster/config", "HOME", folder.toString());
  }

  private String kubectl(String line) {
    ProcessBuilder command = new ProcessBuilder(kubectl.toString());
    command.command().addAll(List.of(line.split(" ", -1)));
    command.environment().putAll(environment());
    try {
      return Commands.run(command);
    } catch (IOException e) {
      return e.toString();
    }
  }

  private String define(String name, JsonNode data) {
    byte[] bytes = Base64.getDecoder().decode(data.stringValue());
    String pem = new String(bytes, StandardCharsets.UTF_8);
    values.put(name + "_JSON", JsonMapper.shared().writeValueAsString(pem));
    values.put(
        name + "_WRAPPED",
        JsonMapper.shared().writeValueAsString(Base64.getMimeEncoder().encodeToString(bytes)));
    return pem;
  }

  private String expand(String template) {
    String text = template;
    for (var value : values.entrySet()) {
      text = text.replace(value.getKey(), value.getValue());
    }
    return text;
  }

  private void write(String name, String template) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), expand(template));
  }
}
