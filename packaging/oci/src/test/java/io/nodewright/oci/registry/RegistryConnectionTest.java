package io.nodewright.oci.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.nodewright.sandbox.process.Commands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Proxies, private CAs and unreliable uploads, against servers on this machine.
@Tag("extended")
class RegistryConnectionTest {
  private static final String DIGEST = "sha256:" + "0".repeat(64);
  private static final char[] PASSWORD = "password".toCharArray();

  @TempDir private Path folder = Path.of("");
  private final List<HttpServer> servers = new ArrayList<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @Test
  void usesTheProxyAndItsPassword() throws IOException {
    String proxy =
        start(
            HttpServer.create(),
            exchange -> {
              requests.add(
                  exchange.getRequestURI().getHost()
                      + " "
                      + exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
              return 200;
            });

    assertTrue(
        client(new Registry("registry.invalid", "", true), Map.of("http_proxy", "a:b@" + proxy))
            .has(DIGEST));
    assertEquals(List.of("registry.invalid Basic YTpi"), requests);
  }

  @Test
  void onlyAPushTakesAForbiddenTagForAMissingOne() throws IOException {
    RepositoryClient client =
        client(new Registry(start(HttpServer.create(), _ -> 403), "", true), Map.of());

    assertTrue(client.manifestBeforePush("1.0.0", RepositoryClient.IMAGES).isEmpty());
    assertThrows(IOException.class, () -> client.manifest("1.0.0", RepositoryClient.IMAGES));
  }

  @Test
  void aPrivateCaIsTrustedOnlyWhereItIsConfigured() throws Exception {
    Registry registry = new Registry(start(tlsServer(), _ -> 200), "", false);
    Path ca = folder.resolve("ca.crt");
    Map<String, String> docker = Map.of("DOCKER_CONFIG", folder.toString());

    String error =
        assertThrows(IOException.class, () -> client(registry, docker).has(DIGEST)).toString();
    assertTrue(error.contains(registry.host()) && error.contains("set SSL_CERT_FILE"), error);

    assertTrue(client(registry, Map.of("SSL_CERT_FILE", ca.toString())).has(DIGEST));
    Files.copy(
        ca,
        Files.createDirectories(folder.resolve("certs.d/" + registry.host())).resolve("ca.crt"));
    assertTrue(client(registry, docker).has(DIGEST));
    for (String tool : List.of(".docker", ".config/containers")) {
      Path home = Files.createTempDirectory(folder, "home");
      Files.copy(
          ca,
          Files.createDirectories(home.resolve(tool + "/certs.d/" + registry.host()))
              .resolve("ca.crt"));
      assertTrue(client(registry, Map.of("HOME", home.toString())).has(DIGEST), tool);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 503})
  void anUploadStartsOver(int failure) throws IOException {
    String host =
        start(
            HttpServer.create(),
            exchange -> {
              requests.add(exchange.getRequestMethod());
              exchange.getResponseHeaders().add("Location", "/upload");
              return exchange.getRequestMethod().equals("POST")
                  ? 202
                  : requests.size() == 2 ? failure : 201;
            });

    client(Registry.parse(host, false), Map.of()).upload(DIGEST, new byte[10]);

    assertEquals(List.of("POST", "PUT", "POST", "PUT"), requests);
  }

  @Test
  void followsSeeOther() throws IOException {
    String host =
        start(
            HttpServer.create(),
            exchange -> {
              exchange.getResponseHeaders().add("Location", "/stored");
              return exchange.getRequestURI().getPath().equals("/stored") ? 200 : 303;
            });

    assertTrue(client(Registry.parse(host, false), Map.of()).has(DIGEST));
  }

  @Test
  void theStandardPortIsTheSameServer() {
    assertEquals(
        RegistrySession.origin(URI.create("https://host/v2/")),
        RegistrySession.origin(URI.create("https://host:443/upload")));
  }

  private static RepositoryClient client(Registry registry, Map<String, String> environment) {
    return new RepositoryClient(registry, "image", Credentials.NONE, Access.PUSH, environment);
  }

  /// @param status gives the response's status, or 0 to drop the connection
  private String start(HttpServer server, ToIntFunction<HttpExchange> status) throws IOException {
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          int code = status.applyAsInt(exchange);
          if (code != 0) {
            exchange.sendResponseHeaders(code, -1);
          }
          exchange.close();
        });
    server.start();
    servers.add(server);
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private HttpServer tlsServer() throws Exception {
    keytool("-genkeypair", "-keyalg", "EC", "-dname", "CN=test", "-ext", "san=ip:127.0.0.1");
    keytool("-exportcert", "-rfc", "-file", "ca.crt");
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(KeyStore.getInstance(folder.resolve("keys").toFile(), PASSWORD), PASSWORD);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    HttpsServer server = HttpsServer.create();
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    return server;
  }

  private void keytool(String... arguments) throws IOException {
    ProcessBuilder keytool =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin/keytool").toString(),
            "-keystore",
            "keys",
            "-storepass",
            new String(PASSWORD));
    keytool.command().addAll(List.of(arguments));
    Commands.run(keytool.directory(folder.toFile()));
  }
}
