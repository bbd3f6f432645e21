package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Connecting through proxies, and merging several kubeconfig files.
class ProxyAndKubeconfigMergeTest {

  private static final String SERVER = "http://api.example:6443";

  private final FakeApiServer cluster = new FakeApiServer("nodewright.nvidia.com");
  private final FakeProxy proxy = new FakeProxy(cluster.address());

  @TempDir Path folder;

  ProxyAndKubeconfigMergeTest() {
    cluster.answers("GET /api/v1/nodes", "{\"metadata\":{},\"items\":[]}");
    cluster.answers(
        "GET /apis/nodewright.nvidia.com/v1alpha1/nodewrights", "{\"metadata\":{},\"items\":[]}");
  }

  @AfterEach
  void close() {
    proxy.close();
    cluster.close();
  }

  static Stream<Arguments> proxies() {
    return Stream.of(
        arguments("http://", "GET http://api.example:6443/apis HTTP/1.1"),
        arguments("socks5://", "api.example:6443"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("proxies")
  @DisplayName("proxy-url is used, and the proxy resolves the server's name")
  void proxied(String scheme, String asked) throws IOException {
    CommandResult result = run(Map.of(), file("a", SERVER, scheme + proxy.address()));
    assertEquals(0, result.code(), result::err);
    assertEquals(asked, proxy.requests().getFirst());
  }

  @Test
  @DisplayName("HTTP_PROXY applies to remote servers that NO_PROXY does not name")
  void environment() throws IOException {
    Map<String, String> set = Map.of("HTTP_PROXY", proxy.address(), "NO_PROXY", "spared.example");
    assertEquals(0, run(set, file("a", SERVER, "")).code());
    assertEquals("GET http://api.example:6443/apis HTTP/1.1", proxy.requests().getFirst());
    int before = proxy.requests().size();
    assertEquals(0, run(set, file("b", cluster.address(), "")).code());
    assertEquals(
        "Error: cannot reach the API server at http://spared.example:1: no such host\n",
        run(set, file("c", "http://spared.example:1", "")).err());
    assertEquals(before, proxy.requests().size());
  }

  @Test
  @DisplayName("an unreachable or invalid proxy produces a one-line error")
  void noProxy() throws IOException {
    CommandResult away = run(Map.of(), file("a", SERVER, "http://" + ClosedPort.ADDRESS));
    assertEquals(1, away.code());
    assertEquals(
        "Error: cannot reach the API server at http://api.example:6443: proxy http://"
            + ClosedPort.ADDRESS
            + ":"
            + " connection refused\n",
        away.err());
    CommandResult none = run(Map.of(), file("b", SERVER, "ftp://ann:secret@proxy"));
    assertEquals(1, none.code());
    assertEquals(
        "Error: proxy-url: not the address of a proxy; expected one like http://host:port or"
            + " socks5://host:port\n",
        none.err());
  }

  @Test
  @DisplayName("with several kubeconfig files, the first entry and the first current-context win")
  void merged() throws IOException {
    String other = Files.writeString(folder.resolve("empty"), "").toString();
    String first = file("a", cluster.address(), "");
    String second = file("b", "http://" + ClosedPort.ADDRESS, "");
    CommandResult result =
        run(Map.of(), String.join(File.pathSeparator, other, "/none", first, second));
    assertEquals(0, result.code(), result::err);
    // An unknown current-context must fail: falling back could pick the wrong cluster.
    String lost = folder.resolve("lost").toString();
    Files.writeString(Path.of(lost), "{\"current-context\":\"gone\"}");
    CommandResult gone = run(Map.of(), lost + File.pathSeparator + first);
    assertEquals(1, gone.code());
    assertEquals(
        "Error: context \"gone\" is not in kubeconfig \"%s:%s\"\n".formatted(lost, first),
        gone.err());
  }

  private String file(String name, String server, String proxyUrl) throws IOException {
    return Files.writeString(
            folder.resolve(name),
            """
            {"current-context":"c","contexts":[{"name":"c","context":{"cluster":"c"}}],
            "clusters":[{"name":"c","cluster":{"server":"%s"%s}}]}
            """
                .formatted(server, proxyUrl.isEmpty() ? "" : ",\"proxy-url\":\"" + proxyUrl + "\""))
        .toString();
  }

  private static CommandResult run(Map<String, String> more, String kubeconfig) {
    Map<String, String> environment = new java.util.TreeMap<>(more);
    environment.put("KUBECONFIG", kubeconfig);
    return CommandResult.of(environment, "node", "status");
  }
}
