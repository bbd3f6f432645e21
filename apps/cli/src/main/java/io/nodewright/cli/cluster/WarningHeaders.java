package io.nodewright.cli.cluster;

import java.util.List;
import java.util.regex.Pattern;

/// Decodes the `Warning` headers in which the API server returns admission warnings.
final class WarningHeaders {
  /// Matches one warning with code 299, the only code Kubernetes uses. Proxies may add warnings
  /// with other codes, or join several into one header.
  private static final Pattern WARNING = Pattern.compile("299 \\S+ \"((?:[^\"\\\\]++|\\\\.)*+)\"");

  private WarningHeaders() {}

  static List<String> texts(List<String> headers) {
    return headers.stream()
        .flatMap(header -> WARNING.matcher(header).results())
        .map(match -> match.group(1).replaceAll("\\\\(.)", "$1"))
        .toList();
  }
}
