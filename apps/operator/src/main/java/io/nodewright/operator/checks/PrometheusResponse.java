package io.nodewright.operator.checks;

import io.nodewright.engine.status.Texts;
import io.nodewright.operator.http.ResponseSanitizer;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Interprets a response from Prometheus, a compatible server, or a proxy in front of one.
record PrometheusResponse(HttpResponse<String> response, ResponseSanitizer text) {

  /// Why the check fails; empty only for a complete, empty result.
  Optional<String> failure() {
    int code = response.statusCode();
    Optional<String> location = response.headers().firstValue("Location");
    if (code / 100 == 3 && location.isPresent()) {
      return Optional.of(
          ("Prometheus answered HTTP %d, a redirect to %s; redirects are not followed, so check"
                  + " prometheusUrl and the credentials")
              .formatted(code, text.quoteUrl(location.get())));
    }
    JsonNode body = parse(response.body());
    JsonNode result = body.at("/data/result");
    if (code != 200 || !result.isArray() || body.path("status").stringValue("").equals("error")) {
      return Optional.of(
          "Prometheus answered HTTP %d%s: %s"
              .formatted(code, code == 200 ? ", not a query result" : "", cause(body)));
    }
    if (result.isEmpty()) {
      return incomplete(body);
    }
    return Optional.of(
        "the query returned "
            + Texts.some(
                result
                    .valueStream()
                    .map(PrometheusResponse::describe)
                    .distinct()
                    .sorted()
                    .toList()));
  }

  private String cause(JsonNode body) {
    String cause = text.quote(body.path("error").stringValue(response.body()));
    return cause.isEmpty() ? "the body is empty" : cause;
  }

  private Optional<String> incomplete(JsonNode body) {
    // VictoriaMetrics sets this when a storage node is down.
    if (body.path("isPartial").asBoolean(false)) {
      return Optional.of("the result is incomplete: the server marked it as partial");
    }
    // Thanos and remote read report missing data as warnings. Skip "PromQL info" entries: they are
    // only style hints, which Thanos and Prometheus before 2.54 list as warnings too.
    JsonNode warnings = body.path("warnings");
    return (warnings.isString() ? Stream.of(warnings) : warnings.valueStream())
        .map(warning -> warning.isString() ? warning.stringValue() : warning.toString())
        .filter(warning -> !warning.startsWith("PromQL info:"))
        .sorted()
        .limit(3)
        .reduce((left, right) -> left + "; " + right)
        .map(all -> "the result may be incomplete: " + text.quote(all));
  }

  /// Names a series. Omits its value, which would change the policy's status with every query.
  private static String describe(JsonNode series) {
    JsonNode labels = series.path("metric");
    return labels.isEmpty() ? "a value" : labels.path("alertname").stringValue(labels.toString());
  }

  private static JsonNode parse(String body) {
    try {
      return JsonMapper.shared().readTree(body);
    } catch (JacksonException _) {
      return JsonMapper.shared().missingNode();
    }
  }
}
