package io.nodewright.engine.revision;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The approval of one `pauseAt` step, and of all steps with fewer nodes. It does not carry over to
/// another revision, or to a later rollout of the same one.
///
/// @param sequence the rollout's [RevisionState#sequence]
public record Approval(String revisionId, int sequence, PauseStep step) {
  private static final Pattern TEXT = Pattern.compile("([0-9a-f]+)-([0-9]{1,9})/(.+)");

  /// Parses a [#text]; empty if it is malformed.
  public static Optional<Approval> parse(String text) {
    Matcher match = TEXT.matcher(text.strip());
    return match.matches()
        ? PauseStep.parse(match.group(3))
            .map(step -> new Approval(match.group(1), Integer.parseInt(match.group(2)), step))
        : Optional.empty();
  }

  /// The value of the annotation `approved`, such as `4f1c9a0b7d2e6358-3/25%`.
  public String text() {
    return revisionId + "-" + sequence + "/" + step.text();
  }
}
