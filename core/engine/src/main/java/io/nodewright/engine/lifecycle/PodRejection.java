package io.nodewright.engine.lifecycle;

import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// Why the Job controller cannot create a Job's pod. Kubernetes reports this only in an event, so
/// the operator stores it on the Job, in [JobFacts#notes].
///
/// @param readAt when the Job's events were last read
/// @param message of the latest `FailedCreate` event; empty if there is none
public record PodRejection(Instant readAt, String message) {
  private static final String PREFIX = "FailedCreate ";

  /// Parses the rejection from a Job's notes; empty if they have none.
  public static Optional<PodRejection> of(SortedSet<String> notes) {
    return notes.stream()
        .filter(note -> note.matches(PREFIX + "\\d{1,12}( .*)?"))
        .map(note -> note.split(" ", 3))
        .findFirst()
        .map(
            parts ->
                new PodRejection(
                    Instant.ofEpochSecond(Long.parseLong(parts[1])),
                    parts.length > 2 ? parts[2] : ""));
  }

  /// The notes with this rejection in place of any earlier one.
  public SortedSet<String> addTo(SortedSet<String> notes) {
    SortedSet<String> result = new TreeSet<>(notes);
    result.removeIf(note -> note.startsWith(PREFIX));
    result.add((PREFIX + readAt.getEpochSecond() + " " + message.replaceAll("\\R+", " ")).strip());
    return result;
  }
}
