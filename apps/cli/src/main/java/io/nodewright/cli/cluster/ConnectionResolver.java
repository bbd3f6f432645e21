package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.AuthProviderConfig;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.client.Config;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.proxy.ProxyRules;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// Finds the cluster and credentials in kubectl's order: `--kubeconfig`, the files in `KUBECONFIG`,
/// `~/.kube/config`, then the pod's ServiceAccount. Unlike in fabric8, `KUBERNETES_MASTER` does not
/// override the kubeconfig.
final class ConnectionResolver {

  private static final Path SERVICE_ACCOUNT_DIR =
      Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

  /// The system CA bundles of Linux distributions and macOS, in the order in which Go searches
  /// them.
  private static final List<String> SYSTEM_CA_BUNDLES =
      List.of(
          "/etc/ssl/certs/ca-certificates.crt",
          "/etc/pki/tls/certs/ca-bundle.crt",
          "/etc/ssl/ca-bundle.pem",
          "/etc/pki/tls/cacert.pem",
          "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
          "/etc/ssl/cert.pem");

  private static final String IN_CLUSTER = "in-cluster";
  private static final int RETRIES = 2;
  private static final int BACKOFF_MILLIS = 100;
  private static final int MAX_CONCURRENT_REQUESTS = 32;

  private ConnectionResolver() {}

  record ConnectionSettings(Config config, String context, String server, Transport transport) {}

  /// @throws Failure if a kubeconfig file or the context is missing or unusable
  static ConnectionSettings find(
      KubeconfigOverrides target, String userAgent, Duration timeout, Map<String, String> env) {
    List<File> files = files(target, env);
    Config config = Config.empty();
    config.setUserAgent(userAgent);
    config.setConnectionTimeout((int) timeout.toMillis());
    config.setRequestTimeout((int) timeout.toMillis());
    config.setRequestRetryBackoffLimit(RETRIES);
    config.setRequestRetryBackoffInterval(BACKOFF_MILLIS);
    config.setMaxConcurrentRequests(MAX_CONCURRENT_REQUESTS);
    config.setMaxConcurrentRequestsPerHost(MAX_CONCURRENT_REQUESTS);
    List<KubeconfigFile> parsed =
        files.isEmpty() && target.flag("server").isEmpty()
            ? List.of(inCluster(target, env))
            : files.stream().map(KubeconfigFile::read).toList();
    return configure(config, new Kubeconfig(parsed).choose(target), env);
  }

  private static List<File> files(KubeconfigOverrides target, Map<String, String> env) {
    if (!target.flag("kubeconfig").isEmpty()) {
      File file = new File(target.flag("kubeconfig"));
      if (!file.exists()) {
        throw new Failure("kubeconfig \"" + target.flag("kubeconfig") + "\": no such file");
      }
      return List.of(file);
    }
    String listed = env.getOrDefault("KUBECONFIG", "");
    List<String> names =
        listed.isEmpty()
            ? List.of(Path.of(env.getOrDefault("HOME", "."), ".kube", "config").toString())
            : List.of(listed.split(File.pathSeparator, -1));
    List<File> files = new ArrayList<>();
    for (String name : names) {
      File file = new File(name);
      // Like kubectl, skip missing and empty files.
      if (!name.isEmpty() && file.exists() && !(file.isFile() && file.length() == 0)) {
        files.add(file);
      }
    }
    return files;
  }

  private static KubeconfigFile inCluster(KubeconfigOverrides target, Map<String, String> env) {
    String host = env.getOrDefault("KUBERNETES_SERVICE_HOST", "");
    Path token = SERVICE_ACCOUNT_DIR.resolve("token");
    if (host.isEmpty() || !Files.isReadable(token) || !target.flag("context").isEmpty()) {
      throw new Failure(
          "no kubeconfig found: set KUBECONFIG, pass --kubeconfig, or put one at ~/.kube/config");
    }
    String server =
        "https://%s:%s"
            .formatted(
                host.contains(":") ? "[" + host + "]" : host,
                env.getOrDefault("KUBERNETES_SERVICE_PORT", "443"));
    ObjectNode content = JsonYamlPrinter.object().put("current-context", IN_CLUSTER);
    addEntry(content, "context").put("cluster", IN_CLUSTER).put("user", IN_CLUSTER);
    addEntry(content, "cluster").put("server", server).put("certificate-authority", "ca.crt");
    addEntry(content, "user").put("tokenFile", token.toString());
    return new KubeconfigFile(token.toFile(), content);
  }

  private static ObjectNode addEntry(ObjectNode content, String kind) {
    return content.putArray(kind + "s").addObject().put("name", IN_CLUSTER).putObject(kind);
  }

  private static ConnectionSettings configure(
      Config config, Kubeconfig.SelectedContext chosen, Map<String, String> env) {
    Cluster cluster = chosen.cluster().value();
    URI server = address(chosen.cluster());
    config.setMasterUrl(server.toString());
    config.setTrustCerts(Boolean.TRUE.equals(cluster.getInsecureSkipTlsVerify()));
    config.setCaCertData(cluster.getCertificateAuthorityData());
    config.setCaCertFile(chosen.cluster().resolve(cluster.getCertificateAuthority()));
    boolean named = config.getCaCertData() != null || config.getCaCertFile() != null;
    if (!named && !config.isTrustCerts() && server.getScheme().equals("https")) {
      config.setCaCertFile(systemCaBundle(env));
    }
    authenticate(config, chosen, env);
    URI proxy =
        proxy(server, Objects.requireNonNullElse(cluster.getProxyUrl(), ""), env).orElse(null);
    return new ConnectionSettings(
        config,
        chosen.context(),
        server.toString(),
        new Transport(
            proxy, cluster.getTlsServerName(), chosen.user().value(), exec(config, chosen)));
  }

  private static void authenticate(
      Config config, Kubeconfig.SelectedContext chosen, Map<String, String> env) {
    AuthInfo user = chosen.user().value();
    config.setClientCertData(user.getClientCertificateData());
    config.setClientCertFile(chosen.user().resolve(user.getClientCertificate()));
    config.setClientKeyData(user.getClientKeyData());
    config.setClientKeyFile(chosen.user().resolve(user.getClientKey()));
    config.setUsername(user.getUsername());
    config.setPassword(user.getPassword());
    // Always set a token provider, or fabric8 would load the default kubeconfig to refresh tokens.
    config.setOauthTokenProvider(() -> token(chosen.user()));
    if (!token(chosen.user()).isEmpty() || user.getExec() != null) {
      return;
    }
    AuthProviderConfig provider = user.getAuthProvider();
    if (provider != null && "oidc".equals(provider.getName())) {
      config.setOauthTokenProvider(new OidcTokens(chosen.user(), env));
    } else if (provider != null) {
      config.setOauthTokenProvider(() -> provider.getConfig().getOrDefault("access-token", ""));
    }
  }

  /// The path of the system CA bundle, or null. Unlike Java's own trust store, it includes CAs that
  /// were added to this machine, such as a company's.
  static @Nullable String systemCaBundle(Map<String, String> env) {
    String named = env.getOrDefault("SSL_CERT_FILE", "");
    return Stream.concat(Stream.of(named), SYSTEM_CA_BUNDLES.stream())
        .filter(each -> Files.isReadable(Path.of(each)) && !each.isEmpty())
        .findFirst()
        .orElse(null);
  }

  /// As in kubectl, a token, a password or a client certificate replaces the credential plugin.
  private static @Nullable ExecAuthentication exec(
      Config config, Kubeconfig.SelectedContext chosen) {
    AuthInfo user = chosen.user().value();
    if (user.getExec() == null
        || user.getUsername() != null
        || ClientKey.isIn(config)
        || !token(chosen.user()).isEmpty()) {
      return null;
    }
    return new ExecAuthentication(
        new CredentialPlugin(chosen), chosen.cluster().value().getTlsServerName());
  }

  /// The user's bearer token. As in kubectl, a readable `tokenFile` takes precedence over `token`,
  /// and its path is relative to the kubeconfig.
  ///
  /// @return empty if the user has no token
  private static String token(Kubeconfig.Entry<AuthInfo> user) {
    String inlineToken = Objects.requireNonNullElse(user.value().getToken(), "");
    String named = Objects.requireNonNullElse(user.value().getTokenFile(), "");
    if (named.isEmpty()) {
      return inlineToken;
    }
    Path file = user.file().getAbsoluteFile().toPath().resolveSibling(named);
    String why;
    try {
      String token = Files.readString(file).strip();
      if (!token.isEmpty()) {
        return token;
      }
      why = "it is empty";
    } catch (IOException e) {
      why = firstLine(e);
    }
    if (inlineToken.isEmpty()) {
      throw new Failure(
          "user \"%s\": token file \"%s\" cannot be read: %s".formatted(user.name(), file, why));
    }
    return inlineToken;
  }

  private static URI address(Kubeconfig.Entry<Cluster> cluster) {
    String text = cluster.value().getServer();
    try {
      URI address = URI.create(text.contains("://") ? text : "https://" + text);
      if (address.getHost() != null && List.of("http", "https").contains(address.getScheme())) {
        return address;
      }
    } catch (IllegalArgumentException e) {
      // An unparsable address is reported by the throw below.
    }
    throw new Failure(
        "cluster \"%s\": \"%s\" is not the address of a server; expected one like https://host:port"
            .formatted(cluster.name(), text));
  }

  static Throwable rootCause(Throwable e) {
    Throwable deepest = e;
    for (Throwable next = e.getCause(); next != null; next = next.getCause()) {
      deepest = next;
    }
    return deepest;
  }

  static String firstLine(Throwable e) {
    Throwable deepest = rootCause(e);
    String text =
        switch (deepest) {
          case NoSuchFileException _ -> "no such file";
          case AccessDeniedException _ -> "permission denied";
          case CharacterCodingException _ -> "not valid UTF-8";
          default -> Objects.requireNonNullElse(deepest.getMessage(), deepest.toString());
        };
    int end = text.indexOf('\n');
    return end < 0 ? text : text.substring(0, end);
  }

  /// The proxy for `server`: the kubeconfig's `proxy-url` if it is set, otherwise the one in the
  /// environment.
  static Optional<URI> proxy(URI server, String named, Map<String, String> env) {
    try {
      return ProxyRules.of(server, named, env);
    } catch (IllegalArgumentException e) {
      throw new Failure(String.valueOf(e.getMessage()));
    }
  }
}
