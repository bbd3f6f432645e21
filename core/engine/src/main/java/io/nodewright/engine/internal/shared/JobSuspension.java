package io.nodewright.engine.internal.shared;

import io.nodewright.engine.internal.values.BackOff;
import io.nodewright.engine.internal.values.JobNotes;
import io.nodewright.engine.internal.values.JobNotes.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;

/// How often the operator has resumed a Job lately. It is stored in [JobFacts#notes].
///
/// @param since the first of these resumes
/// @param manager who suspends the Job; empty until that has been asked
public record JobSuspension(int resumes, Instant since, Instant last, String manager) {
  /// Asks the controller to look up the [#manager].
  public static final String LOOK_UP = "?";

  private static final int IMMEDIATE_RESUMES = 3;
  private static final BackOff BACK_OFF =
      new BackOff(Duration.ofSeconds(30), Duration.ofMinutes(8));

  public static Optional<JobSuspension> of(SortedSet<String> notes) {
    return new JobNotes(notes)
        .find(Kind.RESUMED)
        .map(note -> new JobSuspension(note.number(1), note.time(2), note.time(3), note.text(4)));
  }

  public boolean backsOff() {
    return resumes >= IMMEDIATE_RESUMES;
  }

  public Instant retryAt() {
    return backsOff() ? last.plus(BACK_OFF.after(resumes - IMMEDIATE_RESUMES)) : Instant.EPOCH;
  }

  public JobSuspension resumedAt(Instant now) {
    return new JobSuspension(resumes + 1, since, now, manager);
  }

  public JobSuspension withManager(String name) {
    return new JobSuspension(resumes, since, last, name);
  }

  /// The notes with this suspension in place of any earlier one.
  public SortedSet<String> addTo(SortedSet<String> notes) {
    return new JobNotes(notes).with(Kind.RESUMED, resumes, since, last, manager).lines();
  }

  public static SortedSet<String> removeFrom(SortedSet<String> notes) {
    return new JobNotes(notes).without(Kind.RESUMED).lines();
  }
}
