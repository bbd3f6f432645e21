package io.nodewright.api.admission;

import java.util.List;
import java.util.stream.Collectors;

/// The result of validating a create, update or delete.
///
/// @param subject the prefix of the denial message; may be empty
/// @param violations in rule order; empty if the request is allowed
/// @param warnings returned to the client whether or not the request is allowed
public record Review(String subject, List<Violation> violations, List<Warning> warnings) {

  /// Allowed, with no warnings.
  public static final Review ACCEPTED = new Review("", List.of(), List.of());

  public Review {
    violations = List.copyOf(violations);
    warnings = List.copyOf(warnings);
  }

  public boolean refused() {
    return !violations.isEmpty();
  }

  /// The denial message, which lists every violation with its field path. Empty if the request is
  /// allowed.
  public String refusal() {
    if (!refused()) {
      return "";
    }
    // Omit `subject` for removal and downgrade messages, which start with the package's name.
    String first = violations.getFirst().message();
    return (first.startsWith("package \"") ? "" : subject)
        + violations.stream()
            .map(each -> "%s (%s)".formatted(each.message(), each.path()))
            .collect(Collectors.joining("; also "));
  }
}
