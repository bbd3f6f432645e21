package io.nodewright.api.internal;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/// Reads a server's clock from the `Date` header of its response.
public final class HttpDates {
  private HttpDates() {}

  /// Empty if the header is absent or malformed.
  public static Optional<Instant> parse(List<String> headerValues) {
    try {
      return headerValues.stream()
          .findFirst()
          .map(text -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
