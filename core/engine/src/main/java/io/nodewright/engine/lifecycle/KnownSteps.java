package io.nodewright.engine.lifecycle;

/// What the operator knows about a library package's steps, and uses to save Jobs.
///
/// @param emptyApply whether `apply` has no steps, so that an install or repair starts at `config`
/// @param emptyUpgrade likewise for `upgrade`
/// @param configAnswers whether the `config` Job also gives the second `needs-interrupt` answer
public record KnownSteps(boolean emptyApply, boolean emptyUpgrade, boolean configAnswers) {

  /// For a package whose steps are in an image that the operator does not read.
  public static final KnownSteps NONE = new KnownSteps(false, false, false);

  public KnownSteps withoutAnswer() {
    return new KnownSteps(emptyApply, emptyUpgrade, false);
  }
}
