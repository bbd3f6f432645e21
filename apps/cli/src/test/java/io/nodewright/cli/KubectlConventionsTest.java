package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Arguments and flags that kubectl users expect, against a real API server.
@Tag("sandbox")
@ExtendWith(ApiServerFixture.SharedResolver.class)
class KubectlConventionsTest {

  private final ApiServerFixture cluster;

  @TempDir Path folder;

  KubectlConventionsTest(ApiServerFixture cluster) {
    this.cluster = cluster;
  }

  @BeforeEach
  void twoNodes() {
    cluster.clean();
    for (String name : List.of("gpu1", "gpu2")) {
      cluster.node(name, Map.of("nodeState_" + ApiServerFixture.TUNE, ApiServerFixture.STATE));
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      explain node/gpu1 | 0 | node gpu1
      explain nodewright.nodewright.nvidia.com/kernel-tune | 0 | NodeWright kernel-tune
      pause --dry-run=client nodewright/kernel-tune | 0 | set annotation
      pause kernel-tune --dry-run=server | 1 | expected client or none
      pause kernel-tune -y -o name | 1 | -o name is supported by
      node status --request-timeout 0 | 0 | gpu1
      node status --request-timeout soon | 1 | invalid --request-timeout
      node status --as jörg | 1 | User "jörg" cannot list
      --as ann --as-group system:masters --as-group ops node status | 0 | gpu1
      node status --tls-server-name other.example | 1 | certificate is for another name
      node status --tls-server-name other.example --insecure-skip-tls-verify | 0 | gpu1
      node status --user typo | 1 | user "typo" is not in
      node status --nodewright typo | 1 | "typo" not found
      node status gpu1 typo | 1 | no node matches "typo"
      node status typo.* | 0 | no node matches
      node ignore -l a=typo | 1 | no node matches "a=typo"
      events typo | 1 | typo
      events node/kernel-tune | 1 | node/kernel-tune not found
      reset typo -y | 1 | "typo" not found
      wait kernel-tune --node typo --timeout 1s | 1 | node "typo" not found
      """)
  void exitsAndPrints(String line, int code, String text) {
    CommandResult result = run(line);
    assertEquals(code, result.code(), result::toString);
    assertTrue(result.toString().contains(text), result::toString);
  }

  @Test
  void selectorsAndNamesCompose() {
    assertEquals(0, run("node ignore node/gpu2").code());
    assertEquals("node/gpu2\n", run("node status -o name -l " + Keys.IGNORE).out());
    assertEquals(0, run("node unignore -l " + Keys.IGNORE).code());
    assertEquals("", run("node list --nodewright kernel-tune -o name -l " + Keys.IGNORE).out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void tunnelsThroughAProxyWithAPassword(String scheme) throws Exception {
    String kubeconfig = Files.readString(Path.of(cluster.environment().get("KUBECONFIG")));
    SSLContext original = SSLContext.getDefault();
    SSLContext.setDefault(selfSigned());
    try (FakeProxy proxy =
        new FakeProxy(
            cluster.client().getMasterUrl().toString(),
            scheme.equals("https")
                ? SSLServerSocketFactory.getDefault()
                : ServerSocketFactory.getDefault())) {
      Path file =
          Files.writeString(
              folder.resolve("config"),
              kubeconfig.replaceFirst(
                  "( *)server: .*",
                  "$0\n$1proxy-url: " + scheme + "://ann:secret@" + proxy.address()));

      CommandResult result =
          CommandResult.of(Map.of("KUBECONFIG", file.toString()), "node", "status");

      assertEquals(0, result.code(), result::err);
      assertTrue(
          proxy.requests().getFirst().endsWith("Proxy-Authorization: Basic YW5uOnNlY3JldA=="));
    } finally {
      SSLContext.setDefault(original);
    }
  }

  private SSLContext selfSigned() throws Exception {
    String keytool = Path.of(System.getProperty("java.home"), "bin/keytool").toString();
    String generate =
        "\"$0\" -genkeypair -keyalg EC -dname CN=proxy -ext san=ip:127.0.0.1 -keystore keys"
            + " -storepass secret";
    assertEquals(
        0,
        new ProcessBuilder("sh", "-c", generate, keytool)
            .directory(folder.toFile())
            .start()
            .waitFor());
    KeyStore store = KeyStore.getInstance(folder.resolve("keys").toFile(), "secret".toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, "secret".toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private CommandResult run(String line) {
    return CommandResult.of(cluster.environment(), line.split(" ", -1));
  }
}
