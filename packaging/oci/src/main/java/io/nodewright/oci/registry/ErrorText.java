package io.nodewright.oci.registry;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Quotes the error of a server or a credential helper on one short line, without secrets.
final class ErrorText {
  private static final int MAX_CHARS = 500;
  private static final String MASK = "*****";

  private final List<String> secrets = new ArrayList<>();

  /// Masks `secret` from now on, in case a server echoes it.
  void hide(String secret) {
    if (!secret.isEmpty()) {
      secrets.add(secret);
      secrets.add(URLEncoder.encode(secret, StandardCharsets.UTF_8));
      secrets.sort(Comparator.comparingInt(String::length).reversed());
    }
  }

  /// A colon and the reason that `body` gives; empty if it gives none.
  String reason(String body) {
    String text = messages(body);
    for (String secret : secrets) {
      text = text.replace(secret, MASK);
    }
    text =
        text.replaceAll(
                "(?i)(\"\\w{0,20}(?:secret|token|password)\"\\s*:\\s*\")(?:[^\"\\\\]|\\\\.)*+",
                "$1" + MASK)
            .replaceAll("(://)[^/@\\s]+@", "$1" + MASK + "@")
            .replaceAll("[\\s\\p{Cc}]+", " ")
            .strip();
    return text.isEmpty() ? "" : ": " + text.substring(0, Math.min(text.length(), MAX_CHARS));
  }

  /// Omits the query, which holds the signature of an upload or storage URL.
  static String address(URI uri) {
    return uri.toString().replaceFirst("\\?.*", "");
  }

  private static String messages(String body) {
    try {
      JsonNode document = JsonMapper.shared().readTree(body);
      List<String> parts = new ArrayList<>();
      for (JsonNode error : document.has("errors") ? document.path("errors") : List.of(document)) {
        for (String field :
            List.of("code", "error", "message", "error_description", "detail", "details")) {
          JsonNode value = error.path(field);
          parts.add(value.isEmpty() ? value.stringValue("") : value.toString());
        }
      }
      parts.removeIf(String::isEmpty);
      return parts.isEmpty() ? body : String.join(": ", parts);
    } catch (JacksonException _) {
      return body;
    }
  }
}
