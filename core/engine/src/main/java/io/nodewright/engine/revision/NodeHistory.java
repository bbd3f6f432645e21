package io.nodewright.engine.revision;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A node's latest [NodeRun]s for one NodeWright, one per rollout, oldest first. It is part of the
/// annotation `rollout_<name>`, so it outlives events, Jobs and the status.
public record NodeHistory(List<NodeRun> runs) {
  public static final NodeHistory NONE = new NodeHistory(List.of());

  private static final int MAX_RUNS = 10;

  /// The approximate size above which old runs are dropped. It is small, because every client that
  /// watches Nodes receives the history.
  private static final int MAX_CHARS = 2048;

  private static final int CHARS_PER_RUN = 160;
  private static final int CHARS_PER_STAGE = 12;

  public NodeHistory {
    runs = List.copyOf(runs);
  }

  /// The latest run; [NodeRun#NONE] if there is none.
  public NodeRun last() {
    return runs.isEmpty() ? NodeRun.NONE : runs.getLast();
  }

  /// A copy in which `run` replaces the latest run, if there is one.
  public NodeHistory withLast(NodeRun run) {
    return runs.isEmpty() || run.equals(last())
        ? this
        : new NodeHistory(runs.subList(0, runs.size() - 1)).plus(run);
  }

  /// A copy with another run. Drops the oldest runs that no longer fit.
  public NodeHistory plus(NodeRun run) {
    List<NodeRun> all = new ArrayList<>(runs);
    all.add(run);
    while (all.size() > MAX_RUNS
        || (all.size() > 2 && all.stream().mapToInt(NodeHistory::chars).sum() > MAX_CHARS)) {
      all.removeFirst();
    }
    return new NodeHistory(all);
  }

  /// The IDs of the revisions that the host may still have: the last one that completed, and all
  /// that began since.
  public List<String> revisionsOnHost() {
    List<String> ids = new ArrayList<>();
    for (NodeRun run : runs.reversed()) {
      ids.add(run.revisionId());
      if (run.result() == NodeRun.Result.COMPLETE) {
        break;
      }
    }
    return ids;
  }

  /// The latest run of the revision that started at `since` or later.
  public Optional<NodeRun> find(String revisionId, Instant since) {
    return runs.reversed().stream()
        .filter(run -> run.revisionId().equals(revisionId) && !run.started().isBefore(since))
        .findFirst();
  }

  /// Whether older runs may have been dropped. Assumes that no run takes over half of the space.
  public boolean mayBeTruncated() {
    return runs.size() >= MAX_RUNS
        || runs.stream().mapToInt(NodeHistory::chars).sum() > MAX_CHARS / 2;
  }

  /// Whether both histories have the same stages and results, regardless of timing and of the
  /// packages' order.
  public boolean sameWork(NodeHistory other) {
    if (runs.size() != other.runs.size()) {
      return false;
    }
    for (int i = 0; i < runs.size(); i++) {
      NodeRun mine = runs.get(i);
      NodeRun theirs = other.runs.get(i);
      if (mine.result() != theirs.result()
          || mine.packages().size() != theirs.packages().size()
          || !mine.packages().containsAll(theirs.packages())) {
        return false;
      }
    }
    return true;
  }

  private static int chars(NodeRun run) {
    return CHARS_PER_RUN
        + run.packages().stream()
            .mapToInt(each -> each.ref().key().length() + CHARS_PER_STAGE * each.stages().size())
            .sum();
  }
}
