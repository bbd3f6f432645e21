package io.nodewright.engine.drain;

import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The pods that must leave a node, grouped by how the drain treats them. Each list is sorted.
///
/// @param evict removed with the Eviction API
/// @param delete deleted, bypassing their PodDisruptionBudgets
/// @param blocked pods that `drainConfig` forbids removing
/// @param blocks the reasons for `blocked`
/// @param last the critical pods that stay for now, because other pods may need them to shut down
record PodsToRemove(
    List<PodRef> evict,
    List<PodRef> delete,
    List<PodRef> awaited,
    List<PodRef> blocked,
    List<DrainBlocker> blocks,
    List<PodRef> last) {

  PodsToRemove {
    evict = List.copyOf(evict);
    delete = List.copyOf(delete);
    awaited = List.copyOf(awaited);
    blocked = List.copyOf(blocked);
    blocks = List.copyOf(blocks);
  }

  static PodsToRemove of(Collection<PodView> pods, DrainSettings settings) {
    SortedSet<PodRef> evict = new TreeSet<>();
    SortedSet<PodRef> delete = new TreeSet<>();
    SortedSet<PodRef> awaited = new TreeSet<>();
    SortedSet<PodRef> blocked = new TreeSet<>();
    SortedSet<DrainBlocker> blocks = new TreeSet<>();
    for (PodView pod : pods) {
      switch (PodClass.of(pod, settings)) {
        case PodClass.Ignored _ -> {}
        case PodClass.Awaited _ -> awaited.add(pod.ref());
        case PodClass.Blocks(var why) -> {
          blocked.add(pod.ref());
          blocks.addAll(why);
        }
        case PodClass.Deleted _ -> delete.add(pod.ref());
        case PodClass.Evicted _ -> evict.add(pod.ref());
      }
    }
    return new PodsToRemove(
        List.copyOf(evict),
        List.copyOf(delete),
        List.copyOf(awaited),
        List.copyOf(blocked),
        List.copyOf(blocks),
        last(pods, settings));
  }

  private static List<PodRef> last(Collection<PodView> pods, DrainSettings settings) {
    List<PodView> leaving =
        pods.stream()
            .filter(pod -> !(PodClass.of(pod, settings) instanceof PodClass.Ignored))
            .toList();
    return leaving.stream().allMatch(PodView::drainedLast)
        ? List.of()
        : leaving.stream().filter(PodView::drainedLast).map(PodView::ref).toList();
  }

  List<PodRef> remaining() {
    SortedSet<PodRef> all = new TreeSet<>(evict);
    all.addAll(delete);
    all.addAll(awaited);
    all.addAll(blocked);
    return List.copyOf(all);
  }

  /// The blockers from unsuccessful evictions and deletions. Earlier PodDisruptionBudget denials
  /// are ignored for pods in `delete`, because a deletion bypasses the budget.
  List<DrainBlocker> unresolvedBlockers(DrainStep.Facts facts, String nodeWright) {
    return Stream.concat(
            evict.stream().flatMap(pod -> facts.blocker(pod, nodeWright).stream()),
            delete.stream()
                .flatMap(pod -> facts.blocker(pod, nodeWright).stream())
                .filter(blocker -> !blocker.reason().ofBudget()))
        .sorted()
        .toList();
  }
}
