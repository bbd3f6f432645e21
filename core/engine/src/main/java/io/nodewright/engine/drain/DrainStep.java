package io.nodewright.engine.drain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The next step in draining a node that is cordoned and has no protected pods left.
public sealed interface DrainStep {

  /// The longest back-off of an eviction that was denied.
  Duration PAUSE = Duration.ofSeconds(30);

  /// No pod is left to remove, so stages may start.
  record Drained() implements DrainStep {}

  /// Call the API server to evict or delete pods, once the drain's start time is stored.
  ///
  /// @param since when the drain began; now, if no start is stored yet
  /// @param evict pods to remove with the Eviction API
  /// @param delete pods to delete, bypassing their PodDisruptionBudgets
  /// @param by blockers from earlier attempts, which stay recorded until this one has a result
  record Call(
      Instant since,
      List<PodRef> evict,
      List<PodRef> delete,
      List<PodRef> awaited,
      List<DrainBlocker> by)
      implements DrainStep {
    public Call {
      evict = List.copyOf(evict);
      delete = List.copyOf(delete);
      awaited = List.copyOf(awaited);
      by = List.copyOf(by);
    }
  }

  /// Send dry-run evictions, to see whether PodDisruptionBudgets now allow the drain or the reboot.
  record Checks(Instant since, List<PodRef> pods, List<DrainBlocker> by) implements DrainStep {
    public Checks {
      pods = List.copyOf(pods);
      by = List.copyOf(by);
    }
  }

  /// Wait for terminating pods. There is nothing left to evict.
  record Awaits(Instant since, List<PodRef> awaited) implements DrainStep {
    public Awaits {
      awaited = List.copyOf(awaited);
    }
  }

  /// `drainConfig` forbids removing some pods. The drain cannot finish, so no other pod is evicted
  /// either.
  record Held(Instant since, List<DrainBlocker> by) implements DrainStep {
    public Held {
      by = List.copyOf(by);
    }
  }

  /// Each pod that could go now was recently refused, so the drain backs off.
  record Pauses(Instant since, List<DrainBlocker> by, Instant until) implements DrainStep {
    public Pauses {
      by = List.copyOf(by);
    }
  }

  /// The drain has timed out and evicts no more pods. Work resumes if the remaining pods leave.
  ///
  /// @param by the remaining pods that are known to block the drain
  record TimedOut(Instant since, List<PodRef> remaining, List<DrainBlocker> by)
      implements DrainStep {
    public TimedOut {
      remaining = List.copyOf(remaining);
      by = List.copyOf(by);
    }
  }

  /// The blockers to record after this step, sorted.
  default List<DrainBlocker> blockers() {
    return switch (this) {
      case Drained _, Awaits _ -> List.of();
      case Call call -> call.by();
      case Checks checks -> checks.by();
      case Held held -> held.by();
      case Pauses pauses -> pauses.by();
      case TimedOut over -> over.by();
    };
  }

  /// When the drain began; empty once it is over.
  default Optional<Instant> began() {
    return switch (this) {
      case Drained _ -> Optional.empty();
      case Call call -> Optional.of(call.since());
      case Checks checks -> Optional.of(checks.since());
      case Awaits awaits -> Optional.of(awaits.since());
      case Held held -> Optional.of(held.since());
      case Pauses pauses -> Optional.of(pauses.since());
      case TimedOut over -> Optional.of(over.since());
    };
  }

  /// The observed state of a node's drain.
  ///
  /// @param startText the `drainStart_<name>` annotation, which may be absent or invalid
  /// @param recorded the blockers in this NodeWright's `drainBlocked_<name>` annotation
  /// @param refused unsuccessful evictions on this node, by any NodeWright
  /// @param blockersFirst whether the other pods wait until the known blockers can go
  record Facts(
      Collection<PodView> pods,
      String startText,
      Collection<DrainBlocker> recorded,
      Collection<Refused> refused,
      boolean blockersFirst) {

    /// The facts of a first attempt, which asks for all pods.
    public Facts(
        Collection<PodView> pods,
        String startText,
        Collection<DrainBlocker> recorded,
        Collection<Refused> refused) {
      this(pods, startText, recorded, refused, false);
    }

    public Facts {
      pods = List.copyOf(pods);
      recorded = List.copyOf(recorded);
      refused = List.copyOf(refused);
    }

    /// Why the pod's last eviction was unsuccessful. Prefers the API server's response (`refused`)
    /// to the blocker stored in the node's annotation (`recorded`).
    Optional<DrainBlocker> blocker(PodRef pod, String nodeWright) {
      return refused.stream()
          .filter(answer -> answer.nodeWright().equals(nodeWright) && answer.pod().equals(pod))
          .max(Comparator.comparing(Refused::at))
          .map(
              answer ->
                  new DrainBlocker(pod.namespace(), pod.name(), answer.reason(), answer.message()))
          .or(
              () ->
                  recorded.stream()
                      .filter(blocker -> blocker.reason().fromEviction() && blocker.isOf(pod))
                      .filter(
                          _ ->
                              pods.stream()
                                  .noneMatch(
                                      each -> each.disruptionAllowed() && each.ref().equals(pod)))
                      .findFirst());
    }

    /// The end of the pod's back-off; empty if its eviction may be tried now.
    Optional<Instant> pausesUntil(PodRef pod, Instant now) {
      return refused.stream()
          .filter(answer -> answer.pod().equals(pod))
          .map(Refused::retryAt)
          .max(Comparator.naturalOrder())
          .filter(until -> until.isAfter(now));
    }

    /// When the first of these pods may be tried again; empty if none backs off.
    Optional<Instant> pausesUntil(List<PodRef> all, Instant now) {
      return all.stream()
          .flatMap(pod -> pausesUntil(pod, now).stream())
          .min(Comparator.naturalOrder());
    }
  }

  /// Decides the next step. The settings are read in every reconcile, so edits apply to a drain in
  /// progress.
  static DrainStep of(Facts facts, String nodeWright, DrainSettings settings, Instant now) {
    PodsToRemove pods = PodsToRemove.of(facts.pods(), settings);
    if (pods.remaining().isEmpty()) {
      return new Drained();
    }
    Instant since = DrainStart.read(facts.startText()).orElse(DrainStart.of(now));
    List<DrainBlocker> unresolved = pods.unresolvedBlockers(facts, nodeWright);
    List<DrainBlocker> all = new ArrayList<>(pods.blocks());
    all.addAll(unresolved);
    all.sort(Comparator.naturalOrder());
    // Critical pods that waited for the others past the timeout still get their turn.
    boolean lastWaveDue =
        all.isEmpty()
            && pods.awaited().isEmpty()
            && facts.pods().stream()
                .allMatch(
                    pod ->
                        pod.drainedLast()
                            || PodClass.of(pod, settings) instanceof PodClass.Ignored);
    if (settings.bounded() && !since.plus(settings.timeout()).isAfter(now) && !lastWaveDue) {
      return new TimedOut(since, pods.remaining(), all);
    }
    if (!pods.blocks().isEmpty()) {
      return new Held(since, all);
    }
    return new NextEvictions(facts, pods, unresolved, since, now).step();
  }
}
