package io.nodewright.cli.cluster;

import java.util.List;
import java.util.regex.Pattern;

/// Decodes the `Warning` headers in which the API server returns admission warnings.
final class WarningHeaders {
  /// Kubernetes uses only code 299. A proxy may add others, or join several headers with commas.
  private static final Pattern WARNING = Pattern.compile("299 \\S+ \"((?:[^\"\\\\]++|\\\\.)*+)\"");

  private WarningHeaders() {}

  static List<String> texts(List<String> headers) {
    return headers.stream()
        .flatMap(header -> WARNING.matcher(header).results())
        .map(match -> match.group(1).replaceAll("\\\\(.)", "$1"))
        .toList();
  }
}
