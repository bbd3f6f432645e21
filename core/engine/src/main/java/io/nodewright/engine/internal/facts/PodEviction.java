package io.nodewright.engine.internal.facts;

import io.nodewright.engine.internal.values.JobNotes;
import io.nodewright.engine.internal.values.JobNotes.Kind;
import io.nodewright.engine.lifecycle.JobFacts;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;

/// The latest eviction of a Job's pod. The Job does not count it as an attempt, and the pod
/// disappears, so it is stored in [JobFacts#notes].
public record PodEviction(Instant at, String podUid) {

  public static Optional<PodEviction> of(JobFacts job) {
    return new JobNotes(job.notes())
        .find(Kind.POD_EVICTED)
        .map(note -> new PodEviction(note.time(1), note.text(2)));
  }

  /// The notes with this eviction in place of any earlier one, and of any earlier pod's rejection.
  public SortedSet<String> addTo(SortedSet<String> notes) {
    return new JobNotes(notes)
        .without(Kind.FAILED_CREATE)
        .with(Kind.POD_EVICTED, at, podUid)
        .lines();
  }
}
