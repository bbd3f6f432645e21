package io.nodewright.operator.settings;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Parses HTTP headers, one `Name: value` per line.
final class HttpHeaderParser {
  private static final Pattern HEADER = Pattern.compile("([A-Za-z0-9][\\w.-]*):[ \\t]*(.*)");
  private static final String HIDDEN = "[redacted]";

  /// Headers that the HTTP client refuses to send, or that would make the response unreadable.
  private static final Set<String> RESERVED =
      Set.of(
          "accept-encoding",
          "connection",
          "content-length",
          "expect",
          "host",
          "transfer-encoding",
          "upgrade");

  private HttpHeaderParser() {}

  static SortedMap<String, String> parse(String text) throws InvalidValueException {
    SortedMap<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String line : lines(text)) {
      Matcher header = HEADER.matcher(line);
      if (!header.matches()) {
        throw new InvalidValueException(
            "not a list of HTTP headers", "one \"Name: value\" per line, e.g. X-Scope-OrgID: gpu");
      }
      String name = header.group(1);
      check(name, header.group(2));
      if (headers.put(name, header.group(2)) != null) {
        throw new InvalidValueException("invalid: " + name + " appears twice", "each header once");
      }
    }
    return headers;
  }

  /// Keeps only the names, because a value may be an API key.
  static String redact(String text) {
    return lines(text).stream()
        .map(HEADER::matcher)
        .map(header -> header.matches() ? header.group(1) + ": " + HIDDEN : HIDDEN)
        .collect(Collectors.joining(", "));
  }

  private static void check(String name, String value) throws InvalidValueException {
    if (name.equalsIgnoreCase("Authorization")) {
      throw new InvalidValueException(
          "invalid: Authorization is a credential",
          "token, or username and password, in the Secret that prometheusSecret or alertmanagerSecret names");
    }
    if (RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
      throw new InvalidValueException(
          "invalid: " + name + " belongs to the HTTP client", "other headers");
    }
    if (!value.matches("\\p{Print}+")) {
      throw new InvalidValueException(
          "invalid: the value of " + name + " is empty or not printable ASCII",
          "a value such as gpu");
    }
  }

  private static List<String> lines(String text) {
    return text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
  }
}
