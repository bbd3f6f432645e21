package io.nodewright.cli.dashboard;

import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.revision.RolloutStatus;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Verdict;
import java.util.List;
import java.util.stream.Stream;

/// The commands that approve or undo a rollout. Each names its revision and cluster, so that it
/// does what the page showed even if it is pasted later.
///
/// @param approve at most one element
/// @param undo at most one element
record RolloutCommands(List<Suggestion> approve, List<Suggestion> undo) {

  record Suggestion(String purpose, String line) {}

  /// @param view as it is stored, with the spec's packages even after an automatic rollback
  static RolloutCommands of(NodeWrightView view, Revisions revisions, String flags) {
    if (view.deleting()) {
      return new RolloutCommands(List.of(), List.of());
    }
    RolloutStatus status = view.status().rollout();
    String id = RevisionId.of(view.spec().packages());
    Suggestion approve =
        new Suggestion(
            "Approve",
            "kubectl nodewright rollout approve "
                + view.name()
                + " --revision "
                + status.revision()
                + flags);
    String purpose = view.annotations().automatic().from().equals(id) ? "Revert spec" : "Roll back";
    String undo = "kubectl nodewright rollout undo " + view.name() + " --to-revision ";
    return new RolloutCommands(
        status.pendingApproval().isEmpty() ? List.of() : List.of(approve),
        view.undoTarget(revisions).stream()
            .filter(target -> !target.id().equals(id))
            .map(target -> new Suggestion(purpose, undo + target.number() + flags))
            .toList());
  }

  static String flags(String context, String namespace) {
    return (context.isEmpty() ? "" : " --context " + shellWord(context))
        + " -n "
        + shellWord(namespace);
  }

  private static String shellWord(String text) {
    return text.matches("[\\w@:./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }

  List<Suggestion> all() {
    return Stream.concat(approve.stream(), undo.stream()).toList();
  }

  /// The commands that can end a wait.
  List<Suggestion> ending(Verdict.Reason reason) {
    return switch (reason) {
      case APPROVAL -> all();
      case RETRYING, TIMED_OUT, ROLLOUT_STOPPED, ROLLED_BACK, HEALTH_CHECK_TIMED_OUT -> undo;
      default -> List.of();
    };
  }
}
