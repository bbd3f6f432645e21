package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Authenticates to a real API server with client keys in the formats that common tools write.
@Tag("sandbox")
@ExtendWith(ApiServerFixture.SharedResolver.class)
class ClientKeysTest {

  private static final String DATA = "client-key-data: ";

  private final ApiServerFixture cluster;

  @TempDir Path folder;

  ClientKeysTest(ApiServerFixture cluster) {
    this.cluster = cluster;
  }

  static Stream<String> forms() {
    return Stream.of(
        "as openssl ecparam writes it", "after its curve parameters", "in PKCS#8", "in a file");
  }

  @ParameterizedTest(name = "an EC key {0}")
  @DisplayName("an EC key is accepted in every format that kubectl accepts")
  @MethodSource("forms")
  void acceptsEcKey(String form) throws IOException {
    cluster.clean();
    String kubeconfig = Files.readString(Path.of(cluster.environment().get("KUBECONFIG")));
    String line = line(kubeconfig);
    String key = decoded(line.substring(DATA.length()));
    String now =
        switch (form) {
          case "after its curve parameters" ->
              DATA
                  + encoded(
                      "-----BEGIN EC PARAMETERS-----\n"
                          + "BggqhkjOPQMBBw==\n"
                          + "-----END EC PARAMETERS-----\n"
                          + key);
          case "in PKCS#8" -> DATA + encoded(pkcs8(key));
          case "in a file" ->
              "client-key: " + Files.writeString(folder.resolve("client.key"), pkcs8(key));
          default -> line;
        };
    assertTrue(key.startsWith("-----BEGIN EC PRIVATE KEY-----"), "unexpected sandbox kubeconfig");

    CommandResult result = runWith(kubeconfig.replace(line, now));

    assertEquals(0, result.code(), result::err);
    assertEquals("No resources found.\n", result.err());
  }

  @Test
  @DisplayName("a credential plugin may return a certificate and key instead of a token")
  void certificateFromCredentialPlugin() throws IOException {
    cluster.clean();
    String kubeconfig = Files.readString(Path.of(cluster.environment().get("KUBECONFIG")));
    Matcher user =
        Pattern.compile("client-certificate-data: (\\S+)\\s+client-key-data: (\\S+)")
            .matcher(kubeconfig);
    assertTrue(user.find(), "unexpected sandbox kubeconfig");
    Path plugin =
        Files.writeString(
            folder.resolve("plugin"),
            """
            #!/bin/sh
            printf '%%s' '{"apiVersion":"client.authentication.k8s.io/v1","status":{
            "clientCertificateData":"%s","clientKeyData":"%s"}}'
            """
                .formatted(inJson(user.group(1)), inJson(user.group(2))));
    Files.setPosixFilePermissions(plugin, PosixFilePermissions.fromString("rwx------"));

    CommandResult result =
        runWith(
            user.replaceFirst(
                "exec: {apiVersion: client.authentication.k8s.io/v1, command: " + plugin + "}"));

    assertEquals("No resources found.\n", result.err());
  }

  private static String inJson(String data) {
    return decoded(data).replace("\n", "\\n");
  }

  @Test
  @DisplayName("an unusable key produces a one-line error")
  void rejectsUnusableKey() throws IOException {
    String kubeconfig = Files.readString(Path.of(cluster.environment().get("KUBECONFIG")));

    CommandResult result = runWith(kubeconfig.replace(line(kubeconfig), DATA + encoded("no key")));

    assertEquals(1, result.code());
    assertEquals(
        "Error: context \"sandbox\": credentials cannot be used: the client key is not an"
            + " unencrypted private key in PEM\n",
        result.err());
  }

  private CommandResult runWith(String kubeconfig) throws IOException {
    Path file = Files.writeString(folder.resolve("config"), kubeconfig);
    return CommandResult.of(
        Map.of("KUBECONFIG", file.toString(), "HOME", folder.toString()), "node", "status");
  }

  private static String line(String kubeconfig) {
    return kubeconfig
        .lines()
        .map(String::strip)
        .filter(each -> each.startsWith(DATA))
        .findFirst()
        .orElseThrow();
  }

  /// Converts a key as `openssl pkcs8 -topk8 -nocrypt` does.
  private static String pkcs8(String key) throws IOException {
    try (PEMParser pem = new PEMParser(new StringReader(key))) {
      byte[] form = ((PEMKeyPair) pem.readObject()).getPrivateKeyInfo().getEncoded();
      return "-----BEGIN PRIVATE KEY-----\n"
          + Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.UTF_8)).encodeToString(form)
          + "\n-----END PRIVATE KEY-----\n";
    }
  }

  private static String encoded(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String decoded(String text) {
    return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
  }
}
