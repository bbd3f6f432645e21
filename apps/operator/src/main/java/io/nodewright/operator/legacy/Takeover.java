package io.nodewright.operator.legacy;

import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.legacy.LegacyKeys;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.api.legacy.LegacyPods;
import io.nodewright.api.legacy.MigrationHold;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.value.Patches;
import io.nodewright.api.value.Times;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves a Skyhook's state to its NodeWright, on a thread of its own: copies the state (adoption),
/// keeps the old copy for the rollback window, then removes it (pruning). Progress is stored in two
/// annotations on the NodeWright, each written after the work it records.
final class Takeover implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);
  private static final Duration POD_POLL = Duration.ofSeconds(5);

  private enum Phase {
    ADOPTING,
    ROLLBACK_WINDOW,
    PRUNED,
    DONE
  }

  private final MigrationContext context;
  private final SkyhookStateMigrator state;
  private final MigrationEvents events;
  private final BooleanSupplier active;
  private final String name;
  private final String uid;
  private volatile Phase phase = Phase.ADOPTING;
  private volatile List<Pod> unfinishedPods = List.of();
  private volatile String failure = "";
  private volatile boolean abandoned;
  private Instant pruneAt = Instant.MAX;
  private int failures;

  /// @param active whether this replica is the leader and no unfinished Skyhook rollout blocks the
  ///   migration
  Takeover(
      MigrationContext context,
      SkyhookStateMigrator state,
      NodeWrightView nodeWright,
      BooleanSupplier active) {
    this.context = context;
    this.state = state;
    this.events = new MigrationEvents(context);
    this.active = active;
    this.name = nodeWright.name();
    this.uid = nodeWright.uid();
  }

  /// Whether the Skyhook's state is still being copied, and copying has not failed persistently.
  boolean adopting() {
    return phase == Phase.ADOPTING && failure.isEmpty();
  }

  /// Why this NodeWright is not being reconciled, if its adoption keeps failing; otherwise empty.
  Optional<MigrationHold> hold() {
    String cause = failure;
    return phase == Phase.ADOPTING && !cause.isEmpty()
        ? Optional.of(MigrationHold.adoptionFailed(cause))
        : Optional.empty();
  }

  boolean mayReconcile(NodeWrightView nodeWright) {
    return switch (phase) {
      case ADOPTING -> false;
      case ROLLBACK_WINDOW -> !uninstalling(nodeWright) || !failure.isEmpty();
      case PRUNED, DONE -> true;
    };
  }

  /// Nodes on which a package pod of the Skyhook may still be changing the host.
  List<String> occupiedNodes() {
    return unfinishedPods.stream().map(pod -> pod.getSpec().getNodeName()).distinct().toList();
  }

  /// Whether the NodeWright has left the cache, so that this takeover can be dropped.
  boolean abandoned() {
    return abandoned || (phase == Phase.DONE && cached().isEmpty());
  }

  @Override
  public void run() {
    try {
      while (phase != Phase.DONE) {
        if (cached().isEmpty()) {
          setUnfinishedPods(List.of());
          abandoned = true;
          return;
        }
        if (active.getAsBoolean()) {
          cached().ifPresent(this::tryStep);
        }
        Thread.sleep(
            failures == 0 && !unfinishedPods.isEmpty() ? POD_POLL : RetryPolicy.backOff(failures));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void tryStep(NodeWrightView nodeWright) {
    try {
      step(nodeWright);
      failures = 0;
      failure = "";
    } catch (RuntimeException e) {
      failures++;
      if (RetryPolicy.persistent(e, failures)) {
        failure = MigrationContext.describe(e);
        LOG.atWarn()
            .addKeyValue("nodewright", name)
            .addKeyValue("error", failure)
            .log(
                "Failed to {} the Skyhook's state; retrying",
                phase == Phase.ADOPTING ? "adopt" : "prune");
      }
    }
  }

  private void step(NodeWrightView nodeWright) {
    refreshPods();
    if (phase == Phase.ADOPTING) {
      adopt(nodeWright);
      context.reconcileAll().run();
    }
    if (phase == Phase.ROLLBACK_WINDOW
        && (!Instant.now().isBefore(pruneAt) || uninstalling(nodeWright))) {
      state.prune(name);
      phase = Phase.PRUNED;
    }
    if (phase == Phase.PRUNED && unfinishedPods.isEmpty()) {
      events.progress(
          stamp(Keys.LEGACY_PRUNED_AT),
          EventType.PRUNED,
          "The rollback window has ended; removed the Skyhook's node state and package pods");
      phase = Phase.DONE;
    }
  }

  private void adopt(NodeWrightView nodeWright) {
    NodeWright stored = context.client().resources(NodeWright.class).withName(name).require();
    Map<String, String> annotations = NullDefaults.map(stored.getMetadata().getAnnotations());
    if (annotations.containsKey(Keys.LEGACY_PRUNED_AT) || !replacesSkyhook(annotations)) {
      phase = Phase.DONE;
      return;
    }
    // List pods before writing. If a write is denied, other NodeWrights resume without waiting for
    // adoption, and they must avoid the nodes where Skyhook pods still run.
    setUnfinishedPods(state.packagePods(name).stream().filter(LegacyPods::unfinished).toList());
    state.adoptConfigMaps(nodeWright);
    // Copy node state only once. Copying it again after a user's reset would undo that reset.
    if (!annotations.containsKey(Keys.LEGACY_MIGRATED_AT)) {
      state.adoptConfigUpdates(name);
      int nodes = state.adoptNodes(name);
      events.progress(
          stamp(Keys.LEGACY_MIGRATED_AT),
          EventType.ADOPTED,
          "Adopted the Skyhook's state on %d node(s)".formatted(nodes));
    }
    if (!unfinishedPods.isEmpty()) {
      events.progress(
          stored,
          EventType.WAITING_FOR_PODS,
          "No stage starts on %s until the Skyhook's package pods there finish or are deleted (kubectl get pods -A -l %s=%s)"
              .formatted(Texts.some(occupiedNodes()), Keys.LEGACY_NAME, name));
    }
    pruneAt =
        Times.parse(annotations.get(Keys.LEGACY_MIGRATED_AT))
            .orElseGet(Instant::now)
            .plus(context.settings().legacyCleanupDelay());
    phase = Phase.ROLLBACK_WINDOW;
  }

  /// Whether the NodeWright replaces a Skyhook of the same name. A hand-written NodeWright counts
  /// too: without adoption, it would rerun the packages that the Skyhook installed.
  private boolean replacesSkyhook(Map<String, String> annotations) {
    String label = LegacyKeys.of(Keys.status(name));
    return annotations.containsKey(Keys.MIRRORED_FROM)
        || annotations.containsKey(Keys.LEGACY_MIGRATED_AT)
        || context.caches().nodes().views().values().stream()
            .anyMatch(node -> node.labels().containsKey(label))
        || context.read(LegacyKind.SKYHOOK.path() + "/" + name).isPresent();
  }

  /// Whether the NodeWright is being deleted and uninstalls packages. If so, the Skyhook's state is
  /// pruned early, so that a new NodeWright of this name cannot adopt state that still lists the
  /// packages as installed.
  private static boolean uninstalling(NodeWrightView nodeWright) {
    return nodeWright.deleting()
        && nodeWright.spec().packages().values().stream().anyMatch(PackageSpec::uninstallEnabled);
  }

  private void refreshPods() {
    setUnfinishedPods(
        unfinishedPods.stream()
            .map(pod -> context.client().resource(pod).get())
            .filter(pod -> pod != null && LegacyPods.unfinished(pod))
            .toList());
  }

  private void setUnfinishedPods(List<Pod> pods) {
    boolean fewer = pods.size() < unfinishedPods.size();
    unfinishedPods = pods;
    if (fewer) {
      context.reconcileAll().run();
    }
  }

  private NodeWright stamp(String annotation) {
    String patch =
        Patches.merge(
            uid, Map.of("annotations", Map.of(annotation, Times.text(Instant.now()))), Map.of());
    return context.patchNodeWright(LegacyKind.SKYHOOK.targetPath() + "/" + name, patch);
  }

  private Optional<NodeWrightView> cached() {
    return context.caches().nodeWrights().view(name).filter(view -> view.uid().equals(uid));
  }
}
