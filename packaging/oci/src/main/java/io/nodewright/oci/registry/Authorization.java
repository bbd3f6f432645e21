package io.nodewright.oci.registry;

import io.nodewright.oci.network.RegistryHttp;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Answers a registry's authentication challenge, fetching a bearer token if needed.
record Authorization(Credentials credentials, Access access, RegistryHttp http, ErrorText errors) {
  private static final JsonMapper JSON = new JsonMapper();
  private static final String CLIENT = "nodewright-images";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /// The value for the `Authorization` header; empty for basic authentication without credentials.
  ///
  /// @throws IOException if the token request fails or the scheme is not supported
  String answer(AuthChallenge challenge, String repository)
      throws IOException, InterruptedException {
    errors.hide(credentials.secret());
    return switch (challenge.scheme()) {
      case "basic" -> credentials.known() ? basic() : "";
      case "bearer" -> "Bearer " + token(challenge, repository);
      default ->
          throw new IOException(
              "the registry requires authentication scheme \""
                  + challenge.scheme()
                  + "\", which is not supported");
    };
  }

  private String basic() {
    String both = credentials.user() + ":" + credentials.secret();
    String packed = Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8));
    errors.hide(packed);
    return "Basic " + packed;
  }

  private String token(AuthChallenge challenge, String repository)
      throws IOException, InterruptedException {
    String realm = challenge.parameters().getOrDefault("realm", "");
    String service = challenge.parameters().getOrDefault("service", "");
    if (!realm.matches("https?://\\S+")) {
      throw new IOException("the registry names an invalid token service, \"" + realm + "\"");
    }
    List<String> scopes = access.scopes(repository, challenge);
    String scope = String.join(" ", scopes);
    HttpRequest request =
        credentials.token() ? refresh(realm, service, scope) : ask(realm, service, scopes);
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    Retries.throwIfTransient(response, errors);
    if (response.statusCode() != 200) {
      throw new IOException(
          "%s: failed to get a token for %s (status %d, with %s)%s; check your docker login or podman login"
              .formatted(
                  realm,
                  scope,
                  response.statusCode(),
                  credentials,
                  errors.reason(response.body())));
    }
    String token = tokenIn(response.body());
    if (!token.matches("\\p{Graph}+")) {
      throw new IOException(
          realm
              + ": the response has no token; check for a proxy or a sign-in page at that address");
    }
    errors.hide(token);
    return token;
  }

  private static String tokenIn(String body) {
    try {
      JsonNode answer = JSON.readTree(body);
      String token = answer.path("token").asString("");
      return token.isEmpty() ? answer.path("access_token").asString("") : token;
    } catch (JacksonException _) {
      return "";
    }
  }

  private HttpRequest ask(String realm, String service, List<String> scopes) {
    StringBuilder query = new StringBuilder("service=" + encoded(service));
    scopes.forEach(scope -> query.append("&scope=").append(encoded(scope)));
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(realm + (realm.contains("?") ? "&" : "?") + query));
    if (credentials.known()) {
      request.header("Authorization", basic());
    }
    return request.timeout(TIMEOUT).build();
  }

  private HttpRequest refresh(String realm, String service, String scope) {
    String form =
        "grant_type=refresh_token&client_id=%s&service=%s&scope=%s&refresh_token=%s"
            .formatted(CLIENT, encoded(service), encoded(scope), encoded(credentials.secret()));
    return HttpRequest.newBuilder(URI.create(realm))
        .header("Content-Type", "application/x-www-form-urlencoded")
        .POST(HttpRequest.BodyPublishers.ofString(form))
        .timeout(TIMEOUT)
        .build();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
