package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.OAuthTokenProvider;
import io.fabric8.kubernetes.client.utils.OpenIDConnectionUtils;
import io.nodewright.cli.console.Failure;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Supplies tokens for a kubeconfig's `oidc` auth provider, using fabric8 only to send the refresh
/// request. fabric8's own provider misreads base64url claims, verifies the issuer's TLS certificate
/// with the cluster's CA, and cannot save tokens to a kubeconfig that it cannot parse.
final class OidcTokens implements OAuthTokenProvider {

  private static final String ID_TOKEN = "id-token";
  private static final String CA_DATA = "idp-certificate-authority-data";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Kubeconfig.Entry<AuthInfo> user;
  private final Map<String, String> settings;
  private final Map<String, String> env;

  OidcTokens(Kubeconfig.Entry<AuthInfo> user, Map<String, String> env) {
    this.user = user;
    this.settings = user.value().getAuthProvider().getConfig();
    this.env = env;
  }

  @Override
  public synchronized String getToken() {
    if (expired()) {
      // Reread the kubeconfig: another process may have refreshed the tokens in the meantime.
      stored(KubeconfigFile.read(user.file()))
          .forEachEntry((key, value) -> settings.put(key, value.asString("")));
    }
    if (expired()) {
      refresh();
      save();
    }
    return setting(ID_TOKEN);
  }

  private boolean expired() {
    String[] parts = setting(ID_TOKEN).split("\\.", -1);
    try {
      return parts.length != 3
          || new JsonMapper()
                  .readTree(Base64.getUrlDecoder().decode(parts[1]))
                  .path("exp")
                  .asLong(0)
              < Instant.now().plusSeconds(10).getEpochSecond();
    } catch (IllegalArgumentException | JacksonException e) {
      return true;
    }
  }

  private void refresh() {
    if (setting("refresh-token").isEmpty() || setting("idp-issuer-url").isEmpty()) {
      throw failure("refresh-token or idp-issuer-url is not set");
    }
    String previous = setting(ID_TOKEN);
    Config config = Config.empty();
    config.setAuthProvider(user.value().getAuthProvider()); // fabric8 stores the new tokens here
    try {
      Map<String, String> request = new HashMap<>(settings);
      request.put(CA_DATA, issuerCa());
      URI proxy =
          ConnectionResolver.proxy(URI.create(setting("idp-issuer-url")), "", env).orElse(null);
      OpenIDConnectionUtils.resolveOIDCTokenFromAuthConfig(
              config, request, new Transport(proxy, null, new AuthInfo(), null).newBuilder())
          .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
          .join();
    } catch (IOException | RuntimeException e) {
      throw failure(ConnectionResolver.firstLine(e));
    }
    if (setting(ID_TOKEN).isEmpty() || setting(ID_TOKEN).equals(previous)) {
      throw failure(setting("idp-issuer-url") + " did not issue a new token");
    }
  }

  private String issuerCa() throws IOException {
    if (!setting(CA_DATA).isEmpty()) {
      return setting(CA_DATA);
    }
    String named = setting("idp-certificate-authority");
    String file = named.isEmpty() ? ConnectionResolver.systemCaBundle(env) : named;
    return file == null
        ? ""
        : Base64.getEncoder().encodeToString(Files.readAllBytes(Path.of(file)));
  }

  /// Saves both tokens to the kubeconfig: if the refresh token was rotated, kubectl needs it too.
  private void save() {
    KubeconfigFile file = KubeconfigFile.read(user.file());
    for (String key : List.of(ID_TOKEN, "refresh-token")) {
      if (!setting(key).isEmpty()) {
        stored(file).put(key, setting(key));
      }
    }
    try {
      file.write();
    } catch (IOException e) {
      throw failure("cannot write " + user.file() + ": " + ConnectionResolver.firstLine(e));
    }
  }

  private ObjectNode stored(KubeconfigFile file) {
    return file.entry("user", user.name())
        .orElseThrow(() -> failure("the user is no longer in " + user.file()))
        .withObject("/auth-provider/config");
  }

  private String setting(String key) {
    return Objects.requireNonNullElse(settings.get(key), "");
  }

  private Failure failure(String cause) {
    return new Failure(
        "user \"%s\": cannot refresh the OIDC token: %s; log in again"
            .formatted(user.name(), cause));
  }
}
