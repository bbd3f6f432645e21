package io.nodewright.operator.silences;

import io.nodewright.engine.maintenance.SilenceRule.LabelMatcher;
import io.nodewright.operator.http.HttpCall;
import io.nodewright.operator.http.HttpCredentials;
import io.nodewright.operator.http.ResponseSanitizer;
import io.nodewright.operator.settings.AlertmanagerSettings;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// A client for the silence endpoints of Alertmanager's v2 API. Credentials are read for each
/// request.
record AlertmanagerClient(AlertmanagerSettings settings) {
  private static final int MAX_RESPONSE_BYTES = 1 << 20;
  private static final JsonMapper JSON = JsonMapper.shared();

  /// The fields of a silence that a client sets.
  ///
  /// @param id empty for a new silence
  /// @param startsAt must stay the same in a renewal, or Alertmanager replaces the silence
  record Silence(
      String id,
      List<LabelMatcher> matchers,
      Instant startsAt,
      Instant endsAt,
      String createdBy,
      String comment) {}

  /// The owner's unexpired silences with exactly these matchers, oldest first.
  List<Silence> find(String owner, List<LabelMatcher> matchers) throws IOException {
    // Without a filter, the response has every silence of the last five days.
    LabelMatcher node = matchers.getFirst();
    String filter = node.name() + "=~" + JSON.writeValueAsString(node.value());
    String body =
        send(request("silences?filter=" + URLEncoder.encode(filter, StandardCharsets.UTF_8)));
    try {
      return JSON.readTree(body)
          .valueStream()
          .filter(each -> each.path("createdBy").asString("").equals(owner))
          .filter(each -> !each.at("/status/state").asString("").equals("expired"))
          .map(each -> JSON.treeToValue(each, Silence.class))
          .filter(each -> Set.copyOf(each.matchers()).equals(Set.copyOf(matchers)))
          .sorted(Comparator.comparing(Silence::startsAt))
          .toList();
    } catch (JacksonException e) {
      throw new IOException("the response is not a list of silences; check alertmanagerUrl", e);
    }
  }

  void save(Silence silence) throws IOException {
    send(
        request("silences")
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(silence))));
  }

  void expire(Silence silence) throws IOException {
    send(request("silence/" + URLEncoder.encode(silence.id(), StandardCharsets.UTF_8)).DELETE());
  }

  private HttpRequest.Builder request(String path) throws IOException {
    if (!settings.configured()) {
      throw new IOException(AlertmanagerSettings.NOT_CONFIGURED);
    }
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(settings.url() + "/api/v2/" + path));
    settings.headers().forEach(request::header);
    return request;
  }

  private String send(HttpRequest.Builder request) throws IOException {
    HttpCredentials credentials = HttpCredentials.read(settings.credentials());
    HttpResponse<String> response =
        HttpCall.send(
            request,
            credentials,
            HttpResponse.BodyHandlers.limiting(
                HttpResponse.BodyHandlers.ofString(), MAX_RESPONSE_BYTES));
    if (response.statusCode() / 100 != 2) {
      String quoted =
          new ResponseSanitizer(credentials.secrets(), settings.headers()).quote(response.body());
      throw new IOException("HTTP " + response.statusCode() + ": " + quoted);
    }
    return response.body();
  }
}
