package io.nodewright.engine.internal.values;

import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What the operator stores in a Job's `told` annotation. Each line is a [Kind] and its fields,
/// separated by spaces, with times in epoch seconds. Lines of an unknown kind are kept.
///
/// Some notes only keep an event from repeating. Others decide whether a Job is retried or resumed,
/// and whether its node is released.
public record JobNotes(SortedSet<String> lines) {
  private static final String TIME = " (\\d{1,12})";
  private static final String TEXT = "(?: |$)(.*)";

  public enum Kind {
    /// When the Job's events were read, and why its pod cannot be created.
    FAILED_CREATE("FailedCreate", TIME + TEXT),
    /// When a pod was last evicted, and its UID.
    POD_EVICTED("PodEvicted", TIME + TEXT),
    /// The number of resumes, the first, the last, and who suspends the Job.
    RESUMED("Resumed", " (\\d{1,9})" + TIME + TIME + TEXT),
    /// Kept here because the Job controller deletes the pod of a failed interrupt.
    AGENT_NOT_STARTED("AgentNotStarted", ""),
    /// A TTL that a webhook set has been postponed.
    TTL_POSTPONED("TTLPostponed", ""),
    /// This and the following kinds record that the event of that name was emitted.
    POD_REJECTED("PodRejected", ""),
    IMAGE_PULL_FAILED("ImagePullFailed", TEXT),
    CONTAINER_NOT_STARTED("ContainerNotStarted", TEXT);

    private final String word;
    private final Pattern line;

    Kind(String word, String fields) {
      this.word = word;
      this.line = Pattern.compile(word + fields);
    }
  }

  /// The fields of one note, counted from 1.
  public record Fields(MatchResult match) {
    public String text(int field) {
      return match.group(field);
    }

    public int number(int field) {
      return Integer.parseInt(text(field));
    }

    public Instant time(int field) {
      return Instant.ofEpochSecond(Long.parseLong(text(field)));
    }
  }

  /// The first well-formed note of this kind.
  public Optional<Fields> find(Kind kind) {
    return lines.stream()
        .map(kind.line::matcher)
        .filter(Matcher::matches)
        .findFirst()
        .map(Fields::new);
  }

  /// Whether there is a note with exactly these fields.
  public boolean has(Kind kind, Object... fields) {
    return lines.contains(line(kind, fields));
  }

  /// Adds a note beside the others of its kind.
  public JobNotes plus(Kind kind, Object... fields) {
    SortedSet<String> result = new TreeSet<>(lines);
    result.add(line(kind, fields));
    return new JobNotes(result);
  }

  /// Replaces the notes of this kind.
  public JobNotes with(Kind kind, Object... fields) {
    return without(kind).plus(kind, fields);
  }

  public JobNotes without(Kind kind) {
    SortedSet<String> result = new TreeSet<>(lines);
    result.removeIf(line -> line.equals(kind.word) || line.startsWith(kind.word + " "));
    return new JobNotes(result);
  }

  private static String line(Kind kind, Object... fields) {
    StringBuilder line = new StringBuilder(kind.word);
    for (Object field : fields) {
      line.append(' ')
          .append(
              field instanceof Instant time
                  ? Long.toString(time.getEpochSecond())
                  : field.toString().replaceAll("\\R+", " "));
    }
    return line.toString().strip();
  }
}
