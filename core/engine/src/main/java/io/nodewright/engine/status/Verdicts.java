package io.nodewright.engine.status;

import io.nodewright.engine.status.Verdict.Reason;
import io.nodewright.engine.status.Verdict.Severity;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;

/// An unmodifiable list of wait reasons. To save memory, nodes with the same plan share one
/// [Verdict], and [#get] fills in the node's name.
public final class Verdicts extends AbstractList<Verdict> implements RandomAccess {

  private final List<String> nodes;
  private final List<Verdict> entries;

  private Verdicts(List<String> nodes, List<Verdict> entries) {
    this.nodes = nodes;
    this.entries = entries;
  }

  /// Collects wait reasons in order.
  public static final class Builder {
    private final List<String> nodes;
    private final List<Verdict> entries;

    public Builder(int expected) {
      this.nodes = new ArrayList<>(expected);
      this.entries = new ArrayList<>(expected);
    }

    public void add(Verdict verdict) {
      nodes.add(verdict.node());
      entries.add(verdict);
    }

    public void addAll(List<Verdict> verdicts) {
      verdicts.forEach(this::add);
    }

    /// Adds another node's wait reasons as those of `node`, without copying them.
    public void addAll(String node, List<Verdict> ofAnother) {
      for (Verdict verdict : ofAnother) {
        nodes.add(node);
        entries.add(verdict);
      }
    }

    /// Returns the list. The builder must not be used afterwards.
    public Verdicts build() {
      return new Verdicts(nodes, entries);
    }
  }

  /// The most severe wait reason of each node, if it is at least `minimum`. Routine waits are left
  /// out for a node on which a package is running.
  ///
  /// @param verdicts a decision's wait reasons, in which the entries of each node are adjacent
  public static List<Verdict> perNode(List<Verdict> verdicts, Severity minimum) {
    List<Verdict> shared = verdicts instanceof Verdicts lazy ? lazy.entries : verdicts;
    List<Verdict> worst = new ArrayList<>();
    for (int i = 0; i < shared.size(); i++) {
      Reason reason = shared.get(i).reason();
      if (reason.severity().compareTo(minimum) < 0 && reason != Reason.RUNNING) {
        continue;
      }
      Verdict verdict = verdicts.get(i);
      if (worst.isEmpty() || !worst.getLast().node().equals(verdict.node())) {
        worst.add(verdict);
      } else if (outranks(verdict, worst.getLast())) {
        worst.set(worst.size() - 1, verdict);
      }
    }
    worst.removeIf(each -> each.node().isEmpty() || each.reason() == Reason.RUNNING);
    return worst;
  }

  private static boolean outranks(Verdict one, Verdict other) {
    int order = one.reason().severity().compareTo(other.reason().severity());
    if (one.reason() == Reason.RUNNING) {
      return other.reason().severity() == Severity.ROUTINE;
    }
    if (other.reason() == Reason.RUNNING) {
      return one.reason().severity() != Severity.ROUTINE;
    }
    return order > 0 || (order == 0 && one.packageName().isEmpty());
  }

  @Override
  public Verdict get(int index) {
    return entries.get(index).on(nodes.get(index));
  }

  @Override
  public int size() {
    return entries.size();
  }
}
