package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.lifecycle.JobKey;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// State shared by the actions of one sequence.
final class SequenceContext {

  private final List<Action> actions;
  private @Nullable Node node;

  SequenceContext(List<Action> actions) {
    this.actions = actions;
  }

  void node(Node response) {
    node = response;
  }

  /// The response to the sequence's last node patch, if there was one.
  Optional<Node> node() {
    return Optional.ofNullable(node);
  }

  Optional<JobKey> firstStageJob() {
    for (Action action : actions) {
      if (action instanceof Action.CreateStageJob(var job)) {
        return Optional.of(job.key());
      }
      if (action instanceof Action.CreateInspectionJob(var job)) {
        return Optional.of(job.key());
      }
    }
    return Optional.empty();
  }
}
