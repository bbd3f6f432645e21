package io.nodewright.engine.lifecycle;

import io.nodewright.engine.internal.values.JobNotes;
import io.nodewright.engine.internal.values.JobNotes.Kind;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;

/// Why the Job controller cannot create a Job's pod. Kubernetes reports this only in an event, so
/// the operator stores it on the Job, in [JobFacts#notes].
///
/// @param readAt when the Job's events were last read
/// @param message of the latest `FailedCreate` event; empty if there is none
public record PodRejection(Instant readAt, String message) {

  /// Parses the rejection from a Job's notes; empty if they have none.
  public static Optional<PodRejection> of(SortedSet<String> notes) {
    return new JobNotes(notes)
        .find(Kind.FAILED_CREATE)
        .map(note -> new PodRejection(note.time(1), note.text(2)));
  }

  /// The notes with this rejection in place of any earlier one.
  public SortedSet<String> addTo(SortedSet<String> notes) {
    return new JobNotes(notes).with(Kind.FAILED_CREATE, readAt, message).lines();
  }
}
