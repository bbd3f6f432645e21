package io.nodewright.simulation.mutant;

import java.util.Locale;
import java.util.Optional;

/// The safeguards that `--mutant` can disable.
public enum Safeguard {
  /// A reconcile never decides on a version of an object older than this process's own last write
  /// to it.
  READ_YOUR_WRITES("read-your-writes"),
  /// A patch of a node tests the old text of each key that it changes.
  NODE_PRECONDITION("node-precondition"),
  /// A patch of a node tests its UID.
  NODE_UID("node-uid"),
  /// A patch of a status tests the version of the NodeWright that was decided on.
  STATUS_VERSION("status-version"),
  /// The name of a Job is made of what it is for, so that a second one cannot be created.
  JOB_NAMES("job-names"),
  /// Deletions of Jobs name the UID that was decided on.
  JOB_UID("job-uid"),
  /// The name of a deleted Job is free only after its Pods are gone.
  FOREGROUND_DELETION("foreground-deletion"),
  /// A pod whose Job was deleted still occupies its stage.
  LOST_PODS("lost-pods"),
  /// A deleted, unfinished Job stays cached until the pods it left are cached.
  LEFT_PODS("left-pods"),
  /// A process that begins to lead reads the Jobs of the leader before it.
  INITIAL_SYNC("first-look"),
  /// A live read confirms that a node or pod is gone before anything relies on it.
  CONFIRMED_ABSENCE("confirmed-absence"),
  /// A live read confirms a node's state before anything is deleted because of it.
  CONFIRMED_NODE("confirmed-node"),

  /// A finished Job is recorded on the node before it is marked as recorded.
  RECORD_BEFORE_MARKER("record-before-marker"),
  /// A node is stored as a member of its batch before a stage starts on it.
  MEMBERSHIP_BEFORE_WORK("membership-before-work"),
  /// A stage is stored on the node before its Job is created.
  ENTRY_BEFORE_JOB("entry-before-job"),
  /// A failed action ends its sequence.
  LIST_ENDS_AT_FAILURE("list-ends-at-failure"),
  /// The object of a failed write is read before the next decision.
  REREAD_AFTER_FAILURE("reread-after-failure"),
  /// Nothing is decided for a node while its action sequence runs.
  BUSY_NODES("busy-nodes"),
  /// A process whose lease ran out writes nothing.
  FENCE("fence"),
  /// A config edit waits until the nodes have finished the previous one.
  CONFIG_GATE("config-gate"),
  /// The finalizer goes only after the nodes were let go.
  FINALIZER_LAST("finalizer-last"),
  /// Nobody is made to leave a node before its cordon is stored and seen.
  CORDON_BEFORE_DRAIN("cordon-before-drain"),
  /// An interrupt waits for Pods that are asked to go until they are gone.
  TERMINATING_PODS("terminating-pods"),
  /// A reset of a node's state leaves the owner of its cordon there.
  CORDON_KEPT_AT_RESET("cordon-kept-at-reset"),
  /// An interrupt has failed only when its restarts are spent.
  RESTART_ALLOWANCE("restart-allowance"),
  /// A stage waits for the NodeWrights that come before its own.
  ORDER("order"),
  /// `sequencing: all` holds later NodeWrights on every node.
  BARRIER("barrier"),
  /// A gate opens only when all NodeWrights that are asked are through, not just the own one.
  GATE_OF_ALL("gate-of-all"),
  /// A new node is gated before anything else is written on it.
  GATED_FIRST("gated-first"),
  /// A node's order is stored on the Node.
  PINNED_ORDER("pinned-order"),
  /// A node gets its order when its work starts, not when it joins a batch.
  ORDER_AT_START("order-at-start"),
  /// The interrupts that a config edit requires are recorded on the Node, not only in the status.
  OWED_ON_NODE("owed-on-node"),
  /// An edit that no node has begun does not hold the next one.
  EDITS_WITHDRAWN("edits-withdrawn"),
  /// A stopped compartment is remembered as stopped.
  STOPS("stops"),
  /// A batch is no larger than its policy says.
  BATCH_SIZE("batch-size"),
  /// A cordoned node keeps its budget slot when another controller taints it.
  SLOT_KEPT("slot-kept"),
  /// A MaintenancePolicy limits the unavailable nodes of all NodeWrights together.
  SHARED_BUDGET("shared-budget"),
  /// A MaintenancePolicy limits the zones that are disrupted at once.
  TOPOLOGY("topology"),
  /// Disruptions start only in a maintenance window.
  WINDOWS("windows"),
  /// A node is complete only once it has passed its MaintenancePolicy's health checks.
  HEALTH_CHECKS("health-checks"),
  /// With `uncordon: AfterHealthy`, it stays cordoned until then.
  CORDON_UNTIL_HEALTHY("cordon-until-healthy"),
  /// Slots are stored by compare-and-swap.
  SLOT_VERSION("slot-version"),
  /// `Ready` waits for a changed configMap to reach the hosts.
  READY_AFTER_CONFIG("ready-after-config"),
  /// The agent removes the markers of other versions before it starts work.
  STALE_MARKERS("stale-markers"),
  /// A status that is stored already is not written again.
  STATUS_SKIPPED_WHEN_EQUAL("status-skipped-when-equal");

  private final String word;

  Safeguard(String word) {
    this.word = word;
  }

  /// The name on the command line.
  public String word() {
    return word;
  }

  /// The safeguard of that name; empty when there is none.
  public static Optional<Safeguard> of(String word) {
    for (Safeguard each : values()) {
      if (each.word.equals(word.toLowerCase(Locale.ROOT))) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }
}
