package io.nodewright.operator.settings;

import io.fabric8.kubernetes.api.model.Quantity;
import io.nodewright.api.value.Durations;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.operator.certificates.CertificateSource;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

final class SettingParsers {

  private static final Pattern DNS_LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?");
  private static final Pattern SERVICE_NAME = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");
  private static final Pattern LABEL_VALUE =
      Pattern.compile("([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?");
  private static final Pattern IMAGE =
      Pattern.compile(
          "[A-Za-z0-9][A-Za-z0-9.-]*(:[0-9]+)?(/[A-Za-z0-9][A-Za-z0-9._-]*)*"
              + "(:[A-Za-z0-9_][A-Za-z0-9._-]{0,127})?(@[a-z0-9]+:[0-9a-f]{32,})?");
  private static final Pattern QUANTITY =
      Pattern.compile(
          "\\+?([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(([KMGTPE]i)|[numkMGTPE]|([eE][+-]?[0-9]+))?");
  private static final int MAX_NAME_LENGTH = 253;
  private static final int MAX_LABEL_LENGTH = 63;

  private static final List<String> EFFECTS =
      List.of("NoSchedule", "PreferNoSchedule", "NoExecute");

  private SettingParsers() {}

  static boolean bool(String text) throws InvalidValueException {
    return switch (text) {
      case "1", "t", "T", "true", "TRUE", "True" -> true;
      case "0", "f", "F", "false", "FALSE", "False" -> false;
      default -> throw new InvalidValueException("not a valid boolean", "true or false");
    };
  }

  static LogLevel logLevel(String text) throws InvalidValueException {
    return switch (text) {
      case "debug", "info", "warn", "error" -> LogLevel.valueOf(text.toUpperCase(Locale.ROOT));
      default ->
          throw new InvalidValueException("not a valid log level", "debug, info, warn or error");
    };
  }

  /// A duration of at least `least`, both written in Go's syntax.
  static Duration duration(String text, String least, String example) throws InvalidValueException {
    boolean signed = text.startsWith("-") || text.startsWith("+");
    Optional<Duration> read = signed ? Optional.empty() : Durations.parse(text);
    Duration value =
        read.orElseThrow(
            () ->
                new InvalidValueException(
                    "not a valid duration", "a duration without a sign, e.g. " + example));
    Duration bound = Durations.parse(least).orElseThrow();
    if (value.compareTo(bound) < 0) {
      throw new InvalidValueException("shorter than " + least, least + " or more, e.g. " + example);
    }
    return value;
  }

  static int count(String text) throws InvalidValueException {
    if (text.isEmpty() || !text.chars().allMatch(c -> c >= '0' && c <= '9')) {
      throw new InvalidValueException("not a valid whole number", "0 or more, e.g. 3");
    }
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException tooLarge) {
      throw new InvalidValueException("too large", "at most " + Integer.MAX_VALUE);
    }
  }

  static String dnsLabel(String text) throws InvalidValueException {
    if (!DNS_LABEL.matcher(text).matches() || text.length() > MAX_LABEL_LENGTH) {
      throw new InvalidValueException(
          "not a valid DNS label",
          "at most 63 characters from a-z, 0-9 and -, not starting or ending with -");
    }
    return text;
  }

  static String serviceName(String text) throws InvalidValueException {
    if (!SERVICE_NAME.matcher(text).matches() || text.length() > MAX_LABEL_LENGTH) {
      throw new InvalidValueException(
          "not a valid Service name",
          "at most 63 characters from a-z, 0-9 and -, beginning with a letter");
    }
    return text;
  }

  static String objectName(String text) throws InvalidValueException {
    if (!isSubdomain(text)) {
      throw new InvalidValueException(
          "not a valid object name", "DNS labels joined by dots, e.g. my-name");
    }
    return text;
  }

  static String objectNameOrNone(String text) throws InvalidValueException {
    return text.isEmpty() ? text : objectName(text);
  }

  /// Parses a comma-separated list of object names, and returns it without spaces.
  static String objectNames(String text) throws InvalidValueException {
    List<String> names = new ArrayList<>();
    for (String name : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      names.add(objectName(name.strip()));
    }
    return String.join(",", names);
  }

  static String image(String text) throws InvalidValueException {
    if (text.isEmpty()) {
      throw new InvalidValueException(
          "missing", "an image reference, e.g. example.com/agent:7.0.0");
    }
    if (!IMAGE.matcher(text).matches()) {
      throw new InvalidValueException(
          "not a valid image reference", "e.g. example.com/agent:7.0.0");
    }
    return text;
  }

  /// Parses an absolute path on the host, other than `/`. A trailing slash is dropped.
  static String hostDirectory(String text) throws InvalidValueException {
    if (!text.startsWith("/") || text.indexOf('\0') >= 0) {
      throw new InvalidValueException(
          "not a valid absolute path", "a path that begins with /, e.g. /var/lib/skyhook");
    }
    String normal = Path.of(text).normalize().toString();
    if (normal.equals("/")) {
      throw new InvalidValueException(
          "the root of the host", "a directory below it, e.g. /var/lib/skyhook");
    }
    return normal;
  }

  static CertificateSource certificateSource(String text) throws InvalidValueException {
    return switch (text) {
      case "operator" -> CertificateSource.OPERATOR;
      case "external" -> CertificateSource.EXTERNAL;
      default ->
          throw new InvalidValueException("not a valid certificate source", "operator or external");
    };
  }

  /// Parses `[host]:port`, or `0` to disable the server.
  static ListenAddress listen(String text) throws InvalidValueException {
    return text.equals("0")
        ? new ListenAddress.Disabled()
        : listenAt(text, "e.g. :8443, or 0 to disable the server");
  }

  /// Parses `[host]:port` for a server that cannot be disabled.
  static ListenAddress.HostPort listenAt(String text) throws InvalidValueException {
    return listenAt(text, "e.g. :8081");
  }

  private static ListenAddress.HostPort listenAt(String text, String use)
      throws InvalidValueException {
    int colon = text.lastIndexOf(':');
    String digits = text.substring(colon + 1);
    if (colon < 0 || digits.isEmpty() || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
      throw new InvalidValueException("not a valid [host]:port", use);
    }
    int port = digits.length() > 5 ? 0 : Integer.parseInt(digits);
    if (port < 1 || port > 65535) {
      throw new InvalidValueException("not a valid port", "1 to 65535, e.g. :8081");
    }
    String host = text.substring(0, colon);
    if (host.chars().anyMatch(Character::isWhitespace)) {
      throw new InvalidValueException("not a valid [host]:port", use);
    }
    return new ListenAddress.HostPort(host, port);
  }

  static String positiveQuantity(String text) throws InvalidValueException {
    if (!QUANTITY.matcher(text).matches()) {
      throw new InvalidValueException("not a valid quantity", "e.g. 256Mi");
    }
    if (Quantity.getAmountInBytes(new Quantity(text)).compareTo(BigDecimal.ZERO) <= 0) {
      throw new InvalidValueException("not positive", "more than 0, e.g. 256Mi");
    }
    return text;
  }

  static Taint taint(String text) throws InvalidValueException {
    String form = "key[=value]:Effect, e.g. nodewright.nvidia.com=runtime-required:NoSchedule";
    int colon = text.lastIndexOf(':');
    if (colon < 0 || !EFFECTS.contains(text.substring(colon + 1))) {
      throw new InvalidValueException(
          "missing a valid effect", form + "; effects are NoSchedule, PreferNoSchedule, NoExecute");
    }
    String keyAndValue = text.substring(0, colon);
    int equal = keyAndValue.indexOf('=');
    String key = equal < 0 ? keyAndValue : keyAndValue.substring(0, equal);
    String value = equal < 0 ? "" : keyAndValue.substring(equal + 1);
    if (!isQualifiedName(key)) {
      throw new InvalidValueException(
          "a taint with an invalid key",
          "[prefix/]name, with a DNS subdomain as the prefix and at most 63 characters in the name");
    }
    if (!LABEL_VALUE.matcher(value).matches() || value.length() > MAX_LABEL_LENGTH) {
      throw new InvalidValueException("a taint with an invalid value", form);
    }
    return new Taint(key, value, text.substring(colon + 1));
  }

  static String pullPolicy(String text) throws InvalidValueException {
    return switch (text) {
      case "Always", "IfNotPresent", "Never" -> text;
      default ->
          throw new InvalidValueException(
              "not a valid pull policy", "Always, IfNotPresent or Never");
    };
  }

  private static boolean isQualifiedName(String key) {
    int slash = key.indexOf('/');
    String name = key.substring(slash + 1);
    return (slash < 0 || isSubdomain(key.substring(0, slash)))
        && !name.isEmpty()
        && name.length() <= MAX_LABEL_LENGTH
        && LABEL_VALUE.matcher(name).matches();
  }

  private static boolean isSubdomain(String text) {
    return text.length() <= MAX_NAME_LENGTH
        && Arrays.stream(text.split("\\.", -1)).allMatch(DNS_LABEL.asMatchPredicate());
  }

  static String baseUrl(String text, String example) throws InvalidValueException {
    if (!text.isEmpty() && !isBaseUrl(text)) {
      throw new InvalidValueException(
          "not an HTTP(S) URL without credentials or a query", "a URL such as " + example);
    }
    return text.replaceFirst("/+$", "");
  }

  private static boolean isBaseUrl(String text) {
    try {
      return text.matches("https?://[^@?#]+") && new URI(text).getHost() != null;
    } catch (URISyntaxException _) {
      return false;
    }
  }

  /// Redacts a URL's user info and query, which may hold credentials, so that a URL that [#baseUrl]
  /// rejects can be logged.
  static String redactUrl(String text) {
    return text.replaceFirst("//.*@", "//[redacted]@").replaceFirst("\\?.*", "?[redacted]");
  }
}
