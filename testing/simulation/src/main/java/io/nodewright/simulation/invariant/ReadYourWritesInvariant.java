package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.node.NodeViews;
import io.nodewright.engine.Decision;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeActions;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.simulation.scenario.Disturbance;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Invariant `V-stale`: no reconcile decides on a version of a Node that is older than the
/// process's last write to it, even if the response was lost. Checked only in runs with a single
/// operator process.
final class ReadYourWritesInvariant implements Invariant {

  private final boolean oneProcess;
  private final NodeViews views = new NodeViews();
  private final Map<String, Write> lastWrites = new HashMap<>();

  ReadYourWritesInvariant(Scenario scenario) {
    this.oneProcess =
        scenario.disturbances().stream().noneMatch(ReadYourWritesInvariant::changesProcess);
  }

  @Override
  public String id() {
    return "V-stale";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (!oneProcess || change.kind() != Kind.NODE) {
      return;
    }
    if (change.after() == null) {
      lastWrites.remove(change.name());
    } else if (CheckContext.byOperator(change)
        && change.before() != null
        && !reconciled(change.before()).equals(reconciled(change.after()))) {
      lastWrites.put(
          change.name(),
          new Write(
              change.after().getMetadata().getUid(),
              change.number(),
              change.who(),
              new ArrayList<>()));
    } else if (change.after() instanceof Node node && lastWrites.containsKey(change.name())) {
      lastWrites.get(change.name()).laterVersions.add(node);
    }
  }

  @Override
  public void decided(Instant at, Decision decision, Findings findings) {
    for (NodeActions list : decision.nodes()) {
      for (Action action : list.actions()) {
        if (action instanceof Action.PatchNode patch) {
          check(at, patch.seen(), findings);
        }
      }
    }
  }

  private void check(Instant at, NodeView seen, Findings findings) {
    Write last = lastWrites.get(seen.name());
    if (last == null || !last.uid.equals(seen.uid())) {
      return;
    }
    findings.checked(id());
    // Allow an old resourceVersion if a later version has the same content, because the cache then
    // keeps its old copy.
    if (Long.parseLong(seen.resourceVersion()) < last.version
        && last.laterVersions.stream().map(views::of).noneMatch(seen::sameAs)) {
      findings.violated(
          id(),
          at,
          "decided on version %s of %s, though %s wrote version %d"
              .formatted(seen.resourceVersion(), seen.name(), last.who, last.version));
    }
  }

  /// The annotations that only reconciles write. The slot allocator writes `unverified`, and the
  /// label loop `bootstrappedAt`.
  private static Map<String, String> reconciled(HasMetadata node) {
    Map<String, String> annotations =
        new HashMap<>(NullDefaults.map(node.getMetadata().getAnnotations()));
    annotations.remove(Keys.UNVERIFIED);
    annotations.remove(Keys.BOOTSTRAPPED_AT);
    return annotations;
  }

  private static boolean changesProcess(Disturbance disturbance) {
    return disturbance instanceof Disturbance.TimedAction(int _, var _, UserAction action)
        && (action instanceof UserAction.KillOperator
            || action instanceof UserAction.LeaderTakeover);
  }

  private record Write(String uid, long version, String who, List<Node> laterVersions) {}
}
