package io.nodewright.masking;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The encodings in which programs commonly print or store a credential.
final class Encodings {

  /// A shorter run of base64 could occur by chance.
  private static final int MIN_BASE64 = 6;

  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{8,}+={0,2}");
  private static final Pattern PRINTABLE = Pattern.compile("[\\p{Print}\\s]++");
  private static final Pattern JSON_ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|(.))");

  private Encodings() {}

  /// The line itself, and as a one-line message, a URL, JSON, HTML, `set -x` and base64 have it.
  static Stream<String> of(String line) {
    String url = URLEncoder.encode(line, UTF_8);
    return Stream.of(
            Stream.of(
                line,
                line.replaceAll("\\t+", " "),
                url,
                url.replace("+", "%20"),
                line.replace("\\", "\\\\").replace("\"", "\\\""),
                line.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"),
                line.replace("'", "'\\''"),
                base64(line),
                base64(line + "\n")),
            IntStream.range(0, 3)
                .mapToObj(offset -> inBase64(line, offset))
                .filter(run -> run.length() >= MIN_BASE64))
        .flatMap(forms -> forms);
  }

  /// The base64 characters that depend only on `line`, if `offset` other bytes precede it.
  private static String inBase64(String line, int offset) {
    int bytes = offset + line.getBytes(UTF_8).length;
    return base64(" ".repeat(offset) + line).substring(Math.ceilDiv(offset * 4, 3), bytes * 4 / 3);
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  /// Empty unless `text` is base64 for printable ASCII.
  static Optional<String> fromBase64(String text) {
    String data = text.replace("=", "");
    return Optional.of(data)
        .filter(_ -> BASE64.matcher(text).matches() && data.length() % 4 != 1)
        .map(valid -> new String(Base64.getDecoder().decode(valid), ISO_8859_1))
        .filter(PRINTABLE.asMatchPredicate());
  }

  static String fromUrl(String text) {
    try {
      return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    } catch (IllegalArgumentException _) {
      return text; // it has a literal percent sign
    }
  }

  /// Resolves the escapes of a double-quoted string in JSON, YAML or TOML.
  static String fromJson(String text) {
    return JSON_ESCAPE
        .matcher(text)
        .replaceAll(
            escape ->
                Matcher.quoteReplacement(
                    escape.group(1) != null
                        ? Character.toString(Integer.parseInt(escape.group(1), 16))
                        : escape
                            .group(2)
                            .replace('n', '\n')
                            .replace('r', '\r')
                            .replace('t', '\t')));
  }
}
