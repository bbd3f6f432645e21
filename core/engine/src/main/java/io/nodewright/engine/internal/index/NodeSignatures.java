package io.nodewright.engine.internal.index;

import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView.NodeConditions;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The signature of each node for one NodeWright, by node index.
public final class NodeSignatures {

  private final NodeSignature[] byPlace;
  private final BitSet withJob = new BitSet();
  private final SortedMap<String, List<NodeSignature>> byText;
  private int count;
  private @Nullable NodeSignature last;

  /// Looks of nobody yet.
  ///
  /// @param size how many nodes there are
  NodeSignatures(int size) {
    this(size, new TreeMap<>(), 0);
  }

  private NodeSignatures(int size, SortedMap<String, List<NodeSignature>> byText, int count) {
    this.byPlace = new NodeSignature[size];
    this.byText = byText;
    this.count = count;
  }

  /// Looks of nobody yet, for the next snapshot: a look that is known keeps its number.
  public NodeSignatures next(int size) {
    return new NodeSignatures(size, byText, count);
  }

  /// Takes over how a node looked that was at another place before.
  public void keep(int place, NodeSignatures before, int old) {
    byPlace[place] = before.byPlace[old];
  }

  /// Looks at what a node carries.
  void see(int place, @Nullable NodeRecord record, @Nullable NodeConditions conditions) {
    byPlace[place] =
        signature(
            record == null ? NodeRecord.NONE : record,
            conditions == null ? NodeConditions.NONE : conditions);
  }

  private NodeSignature signature(NodeRecord record, NodeConditions conditions) {
    NodeSignature same = last;
    if (same != null && same.of(record, conditions)) {
      return same;
    }
    List<NodeSignature> alike = byText.computeIfAbsent(record.stateText(), _ -> new ArrayList<>(1));
    for (NodeSignature known : alike) {
      if (known.of(record, conditions)) {
        last = known;
        return known;
      }
    }
    NodeSignature found = new NodeSignature(count++, record, conditions);
    alike.add(found);
    last = found;
    return found;
  }

  /// Notes that a Job of the NodeWright is on the node at that place.
  void worksAt(int place) {
    withJob.set(place);
  }

  /// Whether a Job of the NodeWright is there.
  public boolean anyJob(int place) {
    return withJob.get(place);
  }

  /// How the node at that place looks.
  public NodeSignature at(int place) {
    return byPlace[place];
  }

  /// How many looks are known; their numbers are below it.
  public int count() {
    return count;
  }
}
