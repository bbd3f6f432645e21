package io.nodewright.engine.drain;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Chooses the pods that a drain asks for now.
///
/// @param blockers of the pods whose last eviction was unsuccessful
record NextEvictions(
    DrainStep.Facts facts,
    PodsToRemove pods,
    List<DrainBlocker> blockers,
    Instant since,
    Instant now) {

  DrainStep step() {
    List<PodRef> all = Stream.concat(pods.evict().stream(), pods.delete().stream()).toList();
    List<PodRef> known = all.stream().filter(pod -> blocks(pod, _ -> true)).toList();
    if (!facts.blockersFirst() || known.isEmpty() || known.equals(all)) {
      return remove(all.stream().filter(pod -> !pods.last().contains(pod)).toList());
    }
    // A dry run costs nothing if another blocker remains. A webhook may act only on a real request.
    List<PodRef> checked =
        known.stream()
            .filter(pod -> blocks(pod, BlockReason::ofBudget) || pods.last().contains(pod))
            .toList();
    return checked.isEmpty()
        ? remove(known)
        : pause(checked).orElseGet(() -> new DrainStep.Checks(since, checked, blockers));
  }

  private DrainStep remove(List<PodRef> wave) {
    Set<PodRef> due = new TreeSet<>(wave);
    due.removeIf(pod -> blocks(pod, _ -> true) && facts.pausesUntil(pod, now).isPresent());
    if (due.isEmpty()) {
      return pause(wave).orElseGet(() -> new DrainStep.Awaits(since, pods.awaited()));
    }
    return new DrainStep.Call(
        since,
        pods.evict().stream().filter(due::contains).toList(),
        pods.delete().stream().filter(due::contains).toList(),
        pods.awaited(),
        blockers);
  }

  private Optional<DrainStep> pause(List<PodRef> refused) {
    return facts
        .pausesUntil(refused, now)
        .map(until -> new DrainStep.Pauses(since, blockers, until));
  }

  private boolean blocks(PodRef pod, Predicate<BlockReason> reason) {
    return blockers.stream().anyMatch(each -> each.isOf(pod) && reason.test(each.reason()));
  }
}
