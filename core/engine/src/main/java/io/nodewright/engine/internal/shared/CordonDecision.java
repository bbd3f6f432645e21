package io.nodewright.engine.internal.shared;

import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.EnumSet;
import java.util.Set;

/// What happens to a NodeWright's cordon. Nothing else decides an uncordon: a new rule is a further
/// input to [#of].
public enum CordonDecision {
  /// The node stays cordoned. If someone lifts the cordon, the node is taken back.
  KEEP,
  /// The node stays cordoned. If someone lifts the cordon, the operator puts it back.
  RESTORE,
  /// The NodeWright gives up its cordon. The node is uncordoned, unless the cordon has another
  /// owner.
  RELEASE,
  /// The NodeWright gives up its cordon, and the operator uncordons the node when its quarantine
  /// ends.
  RELEASE_LATER;

  /// How the node belongs to the NodeWright.
  public enum Membership {
    SELECTED,
    DESELECTED,
    /// The NodeWright is being deleted, and has nothing left to run on any node.
    DELETED
  }

  /// What the rollout asks for. [#of] decides whether it gets it.
  public enum Request {
    /// The node's work cannot start soon, as when a window has closed or the rollout has stopped.
    CALL_OFF_DRAIN,
    /// `onFailure` is `Stop` or `Rollback`.
    CONTAIN_FAILURE,
    /// The NodeWright is being deleted, and other nodes may need this one's place in the budget.
    FINISH_DELETION
  }

  /// Decides for one node.
  ///
  /// @param holds the waits of the node and its NodeWright that may forbid an [Activity]
  public static CordonDecision of(
      NodePhase phase, Membership membership, Set<Reason> holds, Set<Request> requests) {
    if (membership == Membership.DELETED) {
      // A deletion must finish, and afterwards no hold would end the cordon.
      return holds.contains(Reason.QUARANTINED) ? RELEASE_LATER : RELEASE;
    }
    boolean deselected = membership == Membership.DESELECTED;
    boolean calledOff = requests.contains(Request.CALL_OFF_DRAIN);
    CordonDecision release = whenDue(holds, requests);
    CordonDecision restore = allows(holds, Activity.RECORDON) ? RESTORE : KEEP;
    return switch (phase) {
      case IN_SERVICE -> KEEP;
      case DRAINING -> {
        if (calledOff) {
          yield release;
        }
        // While paused or disabled, this cordon protects no work.
        yield allows(holds, Activity.RESUME) ? restore : KEEP;
      }
      case CHANGING, VERIFYING -> restore;
      case FAILED -> {
        if (!deselected) {
          yield restore;
        }
        yield requests.contains(Request.CONTAIN_FAILURE) ? KEEP : release;
      }
      case FINISHED -> release;
      case TAKEN_BACK -> {
        if (deselected) {
          yield RELEASE; // only the annotation is left
        }
        yield calledOff ? release : KEEP;
      }
    };
  }

  private static CordonDecision whenDue(Set<Reason> holds, Set<Request> requests) {
    if (allows(holds, Activity.UNCORDON)) {
      return RELEASE;
    }
    return requests.contains(Request.FINISH_DELETION) && holds.equals(Set.of(Reason.QUARANTINED))
        ? RELEASE_LATER
        : KEEP;
  }

  /// Decides about a cordon that [#RELEASE_LATER] has left. Another NodeWright may work under it.
  public static CordonDecision ofLeftCordon(NodeView node) {
    if (!node.unschedulable()) {
      return RELEASE;
    }
    boolean inUse =
        NodeCordon.neededByAny(node)
            || node.records().values().stream()
                .anyMatch(each -> !each.drainStartText().equals(NodeRecord.ABSENT));
    boolean owned = node.persistentCordon() || !node.marks().cordonClaims().isEmpty();
    return inUse || owned
        ? KEEP
        : of(NodePhase.FINISHED, Membership.DESELECTED, holdsOf(node), Set.of());
  }

  /// The holds that the Node itself shows.
  public static Set<Reason> holdsOf(NodeView node) {
    Set<Reason> holds = EnumSet.noneOf(Reason.class);
    if (node.ignored()) {
      holds.add(Reason.IGNORED);
    }
    if (node.marks().quarantined() && node.unschedulable()) {
      holds.add(Reason.QUARANTINED);
    }
    return holds;
  }

  private static boolean allows(Set<Reason> holds, Activity activity) {
    return holds.stream().noneMatch(activity::forbiddenBy);
  }
}
