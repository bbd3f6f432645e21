package io.nodewright.engine.internal.facts;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PodRejection;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The latest eviction of a Job's pod. The Job does not count it as an attempt, and the pod
/// disappears, so it is stored in [JobFacts#notes].
public record PodEviction(Instant at, String podUid) {
  private static final String PREFIX = "PodEvicted ";
  private static final Pattern NOTE = Pattern.compile(PREFIX + "(\\d{1,12}) (.*)");

  public static Optional<PodEviction> of(JobFacts job) {
    return job.notes().stream()
        .map(NOTE::matcher)
        .filter(Matcher::matches)
        .findFirst()
        .map(
            note ->
                new PodEviction(
                    Instant.ofEpochSecond(Long.parseLong(note.group(1))), note.group(2)));
  }

  /// The notes with this eviction in place of any earlier one, and of any earlier pod's rejection.
  public SortedSet<String> addTo(SortedSet<String> notes) {
    SortedSet<String> result = new TreeSet<>(notes);
    result.removeIf(
        note ->
            note.startsWith(PREFIX) || PodRejection.of(new TreeSet<>(Set.of(note))).isPresent());
    result.add(PREFIX + at.getEpochSecond() + " " + podUid);
    return result;
  }
}
