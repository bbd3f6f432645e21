package io.nodewright.proxy;

import java.net.InetAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Chooses the proxy for a server as kubectl does: the kubeconfig's `proxy-url`, else
/// `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` in upper or lower case.
public final class ProxyRules {

  private static final Map<String, Integer> PORTS =
      Map.of("http", 80, "https", 443, "socks5", 1080, "socks5h", 1080);

  private static final Pattern HOST_AND_PORT = Pattern.compile("(\\[.*]|[^:]*):([0-9]+)");

  static {
    // Allow basic proxy authentication for HTTPS, as curl and Go do. Java disables it by default.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  private ProxyRules() {}

  /// The proxy for a server; empty for a direct connection.
  ///
  /// @param named the kubeconfig's `proxy-url`; may be empty
  /// @throws IllegalArgumentException if the proxy URL is invalid
  public static Optional<URI> of(URI server, String named, Map<String, String> env) {
    if (!named.isEmpty()) {
      return Optional.of(proxy("proxy-url", named));
    }
    String variable = server.getScheme().toUpperCase(Locale.ROOT) + "_PROXY";
    String found = variable(env, variable);
    if (found.isEmpty() || bypassesProxy(server, variable(env, "NO_PROXY"))) {
      return Optional.empty();
    }
    return Optional.of(proxy(variable, found.contains("://") ? found : "http://" + found));
  }

  private static String variable(Map<String, String> env, String name) {
    String large = env.getOrDefault(name, "");
    return large.isEmpty() ? env.getOrDefault(name.toLowerCase(Locale.ROOT), "") : large;
  }

  private static URI proxy(String from, String text) {
    try {
      URI proxy = URI.create(text);
      Integer port = proxy.getScheme() == null ? null : PORTS.get(proxy.getScheme());
      if (port != null && proxy.getHost() != null) {
        return proxy.getPort() >= 0
            ? proxy
            : URI.create("%s://%s:%d".formatted(proxy.getScheme(), proxy.getRawAuthority(), port));
      }
    } catch (IllegalArgumentException e) {
      // Drop this exception: its message has the URL, which may contain a password.
    }
    throw new IllegalArgumentException(
        from
            + ": not the address of a proxy; expected one like http://host:port or"
            + " socks5://host:port");
  }

  /// Whether the server matches the `NO_PROXY` list. Loopback addresses always bypass the proxy.
  private static boolean bypassesProxy(URI server, String list) {
    String host = server.getHost().toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
    Optional<InetAddress> address = literal(host);
    if (host.equals("localhost") || address.filter(InetAddress::isLoopbackAddress).isPresent()) {
      return true;
    }
    return Arrays.stream(list.toLowerCase(Locale.ROOT).split(",", -1))
        .map(each -> hostOf(each.strip(), server))
        .filter(each -> !each.isEmpty())
        .anyMatch(
            each ->
                each.equals("*")
                    || (address.isPresent() ? within(address.get(), each) : below(host, each)));
  }

  /// An entry without its port and brackets; empty if it has a port other than the server's.
  private static String hostOf(String entry, URI server) {
    Matcher parts = HOST_AND_PORT.matcher(entry);
    if (!parts.matches()) {
      return entry;
    }
    int port = server.getPort() < 0 ? PORTS.getOrDefault(server.getScheme(), -1) : server.getPort();
    return parts.group(2).equals(Integer.toString(port))
        ? parts.group(1).replaceAll("[\\[\\]]", "")
        : "";
  }

  /// `example.com` matches that domain and its subdomains; `.example.com` and `*.example.com` match
  /// only subdomains.
  private static boolean below(String host, String entry) {
    String domain = entry.startsWith("*.") ? entry.substring(1) : entry;
    return domain.startsWith(".")
        ? host.endsWith(domain)
        : host.equals(domain) || host.endsWith("." + domain);
  }

  /// Whether the address matches an entry that is an IP address or a CIDR range.
  private static boolean within(InetAddress address, String entry) {
    int slash = entry.indexOf('/');
    Optional<InetAddress> other = literal(slash < 0 ? entry : entry.substring(0, slash));
    if (other.isEmpty()) {
      return false;
    }
    byte[] mine = address.getAddress();
    byte[] its = other.get().getAddress();
    String length =
        slash < 0 ? Integer.toString(mine.length * Byte.SIZE) : entry.substring(slash + 1);
    if (mine.length != its.length || !length.matches("[0-9]{1,3}")) {
      return false;
    }
    int bits = Math.min(Integer.parseInt(length), mine.length * Byte.SIZE);
    for (int i = 0; i < bits; i++) {
      int mask = 0x80 >> (i % Byte.SIZE);
      if (((mine[i / Byte.SIZE] ^ its[i / Byte.SIZE]) & mask) != 0) {
        return false;
      }
    }
    return true;
  }

  private static Optional<InetAddress> literal(String text) {
    try {
      return Optional.of(InetAddress.ofLiteral(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
