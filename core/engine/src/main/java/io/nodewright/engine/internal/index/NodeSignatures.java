package io.nodewright.engine.internal.index;

import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView.NodeConditions;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The signature of each node for one NodeWright, by the node's position in the [NodeIndex].
public final class NodeSignatures {

  private final NodeSignature[] byPosition;
  private final BitSet withJob = new BitSet();
  private final SortedMap<String, List<NodeSignature>> byText;
  private int count;
  private @Nullable NodeSignature last;

  NodeSignatures(int size) {
    this(size, new TreeMap<>(), 0);
  }

  private NodeSignatures(int size, SortedMap<String, List<NodeSignature>> byText, int count) {
    this.byPosition = new NodeSignature[size];
    this.byText = byText;
    this.count = count;
  }

  /// An empty table for the next snapshot, in which known signatures keep their numbers.
  public NodeSignatures next(int size) {
    return new NodeSignatures(size, byText, count);
  }

  /// Copies the signature of an unchanged node from its position in the previous table.
  public void copyFrom(int position, NodeSignatures before, int old) {
    byPosition[position] = before.byPosition[old];
  }

  /// Computes the signature of a new or changed node.
  void compute(int position, @Nullable NodeRecord record, @Nullable NodeConditions conditions) {
    byPosition[position] =
        signature(
            record == null ? NodeRecord.NONE : record,
            conditions == null ? NodeConditions.NONE : conditions);
  }

  private NodeSignature signature(NodeRecord record, NodeConditions conditions) {
    NodeSignature same = last;
    if (same != null && same.matches(record, conditions)) {
      return same;
    }
    List<NodeSignature> alike = byText.computeIfAbsent(record.stateText(), _ -> new ArrayList<>(1));
    for (NodeSignature known : alike) {
      if (known.matches(record, conditions)) {
        last = known;
        return known;
      }
    }
    NodeSignature found = new NodeSignature(count++, record, conditions);
    alike.add(found);
    last = found;
    return found;
  }

  void markJob(int position) {
    withJob.set(position);
  }

  public boolean anyJob(int position) {
    return withJob.get(position);
  }

  public NodeSignature at(int position) {
    return byPosition[position];
  }

  /// The number of distinct signatures so far. Every signature's number is lower.
  public int count() {
    return count;
  }
}
