package io.nodewright.oci.registry;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A registry's parsed `WWW-Authenticate` header.
///
/// @param scheme `basic` or `bearer`
/// @param parameters such as `realm`, `service` and `scope`
record AuthChallenge(String scheme, Map<String, String> parameters) {
  private static final Pattern PARAMETER = Pattern.compile("([A-Za-z_]+)=\"([^\"]*)\"");

  AuthChallenge {
    parameters = new TreeMap<>(parameters);
  }

  /// The first supported challenge, or else the first, so that the error can name its scheme.
  static Optional<AuthChallenge> choose(List<String> headers) {
    List<AuthChallenge> offered = headers.stream().map(AuthChallenge::parse).toList();
    return offered.stream()
        .filter(each -> List.of("basic", "bearer").contains(each.scheme()))
        .findFirst()
        .or(() -> offered.stream().findFirst());
  }

  static AuthChallenge parse(String header) {
    int blank = header.indexOf(' ');
    String scheme = blank < 0 ? header : header.substring(0, blank);
    Map<String, String> parameters = new TreeMap<>();
    Matcher matcher = PARAMETER.matcher(header);
    while (matcher.find()) {
      parameters.put(matcher.group(1), matcher.group(2));
    }
    return new AuthChallenge(scheme.toLowerCase(Locale.ROOT), parameters);
  }
}
