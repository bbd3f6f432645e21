package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.lifecycle.JobPhase;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.Map;
import java.util.Optional;

/// Invariant `V-erroring`: a node's status becomes `erroring` only if a stage is out of retries, or
/// a drain or health check may have timed out. A stage is out of retries if its record is
/// `erroring` and its Job is finished, failing or gone.
final class ErroringStatusInvariant implements Invariant {

  private static final String ERRORING = "erroring";

  @Override
  public String id() {
    return "V-erroring";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    Optional<String> nodeWright = ClientNames.nodeWright(change.who());
    if (change.kind() != Kind.NODE
        || nodeWright.isEmpty()
        || !(change.before() instanceof Node before)
        || !(change.after() instanceof Node after)) {
      return;
    }
    String key = Keys.status(nodeWright.get());
    Map<String, String> old = NullDefaults.map(before.getMetadata().getAnnotations());
    Map<String, String> now = NullDefaults.map(after.getMetadata().getAnnotations());
    if (!ERRORING.equals(now.get(key)) || ERRORING.equals(old.get(key))) {
      return;
    }
    findings.checked(id());
    ObservedFailures failures = context.state().failures();
    NodeWrightView view = context.state().nodeWrights().get(nodeWright.get());
    boolean timedOut =
        (view != null && failures.mayHaveTimedOut(view, after, context.at()))
            || context.state().entries(after, nodeWright.get()).values().stream()
                .filter(entry -> entry.state() == StageState.ERRORING)
                .anyMatch(
                    entry ->
                        context.state().jobs().stream()
                            .noneMatch(
                                job ->
                                    job.unfinished()
                                        && !(job.phase() instanceof JobPhase.Failing)
                                        && job.packages().contains(entry.ref())
                                        && job.key().nodeWright().equals(nodeWright.get())
                                        && job.key().node().equals(change.name())
                                        && job.created().isBefore(context.decidedAt())));
    if (!timedOut && context.knewLatest("Node", change.name())) {
      findings.violated(
          id(),
          context.at(),
          "%s turns erroring for %s, but no stage is out of retries: %s"
              .formatted(
                  change.name(), nodeWright.get(), now.get(Keys.nodeState(nodeWright.get()))));
    }
  }
}
