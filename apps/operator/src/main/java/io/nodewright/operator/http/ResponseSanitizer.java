package io.nodewright.operator.http;

import io.nodewright.api.internal.Utf8;
import io.nodewright.masking.Masker;
import io.nodewright.masking.SensitiveForms;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Sanitizes a server's response for use in a status: one short line, without markup or the
/// credentials that some proxies echo.
public final class ResponseSanitizer {
  private static final int MAX_QUOTED = 256;

  /// Large enough to get past the style sheet at the top of an HTML error page.
  private static final int MAX_SCANNED = 8_192;

  private static final String HIDDEN = "[redacted]";
  private static final Pattern SECRET_HEADER =
      Pattern.compile("(?i)key|token|secret|auth|password|cookie|credential");

  /// Matches an echoed `Authorization` value, even a partial one that equals no known secret.
  private static final Pattern AUTHORIZATION = Pattern.compile("(Bearer|Basic) [\\w.~+/=-]{16,}");

  private static final Pattern MARKUP =
      Pattern.compile("(?is)<(script|style)\\b.*?(</\\1>|$)|<[^>]*(>|$)");

  private final Masker masker;

  /// @param headers the request's headers; a value is redacted if its name suggests a secret
  public ResponseSanitizer(List<String> credentials, Map<String, String> headers) {
    Stream<String> headerValues =
        headers.entrySet().stream()
            .filter(header -> SECRET_HEADER.matcher(header.getKey()).find())
            .map(Map.Entry::getValue);
    List<String> secrets = Stream.concat(credentials.stream(), headerValues).toList();
    masker =
        new Masker(secrets.stream().flatMap(SensitiveForms::ofSecret), secrets.stream(), HIDDEN);
  }

  /// The start of the text, sanitized; empty if nothing printable remains.
  public String quote(String text) {
    String safe = Utf8.shorten(masker.mask(Utf8.cut(text.strip(), 16 * MAX_SCANNED)), MAX_SCANNED);
    safe = AUTHORIZATION.matcher(safe).replaceAll("$1 " + HIDDEN);
    if (safe.startsWith("<")) {
      safe = MARKUP.matcher(safe).replaceAll(" ");
    }
    return Utf8.shorten(safe.replaceAll("[\\p{C}\\p{Z}]+", " ").strip(), MAX_QUOTED);
  }

  /// The URL without its user info and parameters, which can hold a sign-in page's tokens.
  public String quoteUrl(String url) {
    return quote(url.replaceFirst("[?#;].*", "").replaceFirst("//[^/]*@", "//"));
  }
}
