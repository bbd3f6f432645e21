package io.nodewright.engine.status;

import java.time.Instant;

/// A status condition.
///
/// @param type such as `Ready`, without any prefix
/// @param deprecatedTwin whether this is the deprecated duplicate of a condition, whose type is
///   stored with the API group as prefix
/// @param holds whether its status is `True`
/// @param since its `lastTransitionTime`
/// @param unknown whether its status is `Unknown`
public record Condition(
    String type,
    boolean deprecatedTwin,
    boolean holds,
    String reason,
    String message,
    long observedGeneration,
    Instant since,
    boolean unknown) {

  /// A condition whose status is `True` or `False`.
  public Condition(
      String type,
      boolean deprecatedTwin,
      boolean holds,
      String reason,
      String message,
      long observedGeneration,
      Instant since) {
    this(type, deprecatedTwin, holds, reason, message, observedGeneration, since, false);
  }
}
