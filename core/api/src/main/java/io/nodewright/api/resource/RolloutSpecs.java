package io.nodewright.api.resource;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.nodewright.api.v1alpha1.RolloutOptions;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.engine.revision.PauseStep;
import io.nodewright.engine.revision.RolloutSettings;
import io.nodewright.engine.revision.RolloutSettings.OnFailure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Parses a NodeWright's `spec.rollout`.
final class RolloutSpecs {
  private RolloutSpecs() {}

  static RolloutSettings read(@Nullable RolloutOptions stored, SpecProblems problems) {
    if (stored == null) {
      return RolloutSettings.DEFAULTS;
    }
    int limit =
        NullDefaults.number(stored.revisionHistoryLimit(), RolloutSettings.DEFAULTS.historyLimit());
    if (limit < 1) {
      problems.add("spec.rollout.revisionHistoryLimit", limit + " is too low; use 1 or more");
    }
    return new RolloutSettings(
        pauseAt(NullDefaults.list(stored.pauseAt()), problems),
        onFailure(stored.onFailure(), problems),
        limit,
        NullDefaults.flag(stored.preflight(), false));
  }

  private static List<PauseStep> pauseAt(List<IntOrString> stored, SpecProblems problems) {
    List<PauseStep> steps = new ArrayList<>();
    for (int i = 0; i < stored.size(); i++) {
      String text = stored.get(i) == null ? "" : String.valueOf(stored.get(i).getValue());
      String path = "spec.rollout.pauseAt[" + i + "]";
      PauseStep.parse(text)
          .ifPresentOrElse(
              steps::add,
              () ->
                  problems.add(
                      path,
                      "\""
                          + text
                          + "\" is not valid; use a number of nodes from 1, or a percentage from 1% to 99%"));
    }
    return steps;
  }

  private static OnFailure onFailure(@Nullable String word, SpecProblems problems) {
    for (OnFailure each : OnFailure.values()) {
      if (each.word().equals(word)) {
        return each;
      }
    }
    if (word != null) {
      problems.add(
          "spec.rollout.onFailure",
          "\"" + word + "\" is not valid; use Continue, Stop or Rollback");
    }
    return OnFailure.CONTINUE;
  }
}
