package io.nodewright.engine.internal.index;

import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.names.Cursor;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.LabelSelector;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeView.NodeConditions;
import io.nodewright.engine.snapshot.PolicyView;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Precomputes each node's selector matches, Jobs and signatures once for all NodeWrights. A node's
/// position is its index in name order. The next snapshot reuses the entries of unchanged nodes.
public final class NodeIndex {

  /// The index is rebuilt once a NodeWright's signature count exceeds the node count by this much.
  private static final int SPARE_SIGNATURES = 1_000;

  private final FleetSnapshot snapshot;
  private final ByName<NodeView> nodes;
  private final List<List<JobFacts>> jobs;
  private final SortedMap<String, List<JobFacts>> jobsOfMissingNodes = new TreeMap<>();
  private final List<SelectorMatches> selected = new ArrayList<>();
  private final SortedMap<String, NodeSignatures> signatures = new TreeMap<>();
  private final BitSet needsOwnPlan = new BitSet();
  private final BitSet untouched = new BitSet();
  private final BitSet linux = new BitSet();
  private @Nullable ByName<String> bootIds;

  private record SelectorMatches(LabelSelector selector, BitSet nodes) {}

  private NodeIndex(FleetSnapshot snapshot, ByName<NodeView> nodes) {
    this.snapshot = snapshot;
    this.nodes = nodes;
    this.jobs = new ArrayList<>(Collections.nCopies(nodes.size(), List.of()));
    for (LabelSelector selector : selectors(snapshot)) {
      selected.add(new SelectorMatches(selector, new BitSet(nodes.size())));
    }
  }

  public static NodeIndex of(FleetSnapshot snapshot) {
    NodeIndex index = new NodeIndex(snapshot, ByName.copyOf(snapshot.nodes()));
    for (String name : snapshot.nodeWrights().keySet()) {
      index.signatures.put(name, new NodeSignatures(index.nodes.size()));
    }
    for (int position = 0; position < index.nodes.size(); position++) {
      index.indexNode(position);
    }
    index.indexJobs(null);
    return index;
  }

  /// The index for a later snapshot, which reuses this one's entries where it can.
  public NodeIndex next(FleetSnapshot now) {
    if (isOf(now)) {
      return this;
    }
    boolean sameBasis =
        now.nodeWrights().keySet().equals(signatures.keySet())
            && selectors(now).equals(selectors());
    if (!sameBasis || tooManySignatures()) {
      return of(now);
    }
    if (sameNodes(now)) {
      return this;
    }
    NodeIndex next = new NodeIndex(now, ByName.<NodeView>copyOf(now.nodes()).namedAs(nodes));
    signatures.forEach((name, each) -> next.signatures.put(name, each.next(next.nodes.size())));
    next.reuseEntries(this);
    next.indexJobs(this);
    return next;
  }

  @SuppressWarnings("ReferenceEquality") // one snapshot instance needs only one index
  private boolean isOf(FleetSnapshot now) {
    return snapshot == now;
  }

  /// The distinct node selectors of all NodeWrights and compartments.
  private static List<LabelSelector> selectors(FleetSnapshot snapshot) {
    List<LabelSelector> all = new ArrayList<>();
    snapshot.nodeWrights().values().forEach(each -> add(all, each.spec().nodeSelector()));
    for (PolicyView policy : snapshot.policies().values()) {
      for (CompartmentSpec compartment : policy.compartments()) {
        add(all, compartment.selector());
      }
    }
    return all;
  }

  private static void add(List<LabelSelector> all, LabelSelector selector) {
    if (!all.contains(selector)) {
      all.add(selector);
    }
  }

  private List<LabelSelector> selectors() {
    return selected.stream().map(SelectorMatches::selector).toList();
  }

  @SuppressWarnings("ReferenceEquality") // the maps are immutable, so identity is enough
  private boolean sameNodes(FleetSnapshot now) {
    return snapshot.nodes() == now.nodes() && snapshot.jobs() == now.jobs();
  }

  private boolean tooManySignatures() {
    for (NodeSignatures each : signatures.values()) {
      if (each.count() > nodes.size() + SPARE_SIGNATURES) {
        return true;
      }
    }
    return false;
  }

  @SuppressWarnings("ReferenceEquality") // views are immutable and shared, so identity is enough
  private void reuseEntries(NodeIndex before) {
    int old = 0;
    for (int position = 0; position < nodes.size(); position++) {
      String name = nodes.name(position);
      while (old < before.nodes.size() && before.nodes.name(old).compareTo(name) < 0) {
        old++;
      }
      if (old < before.nodes.size() && before.nodes.value(old) == nodes.value(position)) {
        copyEntry(position, before, old);
      } else {
        indexNode(position);
      }
    }
  }

  private void indexJobs(@Nullable NodeIndex before) {
    ByName<List<JobFacts>> byNode = ByName.copyOf(snapshot.jobs());
    int[] positions = nodes.eachPlaceOf(byNode);
    for (int i = 0; i < positions.length; i++) {
      if (positions[i] < 0) {
        jobsOfMissingNodes.put(byNode.name(i), byNode.value(i));
        continue;
      }
      jobs.set(positions[i], byNode.value(i));
      markOwners(positions[i], before);
    }
  }

  /// Copies the marks of a node whose Jobs are unchanged, because finished Jobs far outnumber
  /// nodes.
  @SuppressWarnings(
      "ReferenceEquality") // the lists are immutable and shared, so identity is enough
  private void markOwners(int position, @Nullable NodeIndex before) {
    if (before != null
        && position < before.jobs.size()
        && before.jobs.get(position) == jobs.get(position)) {
      var theirs = before.signatures.values().iterator();
      for (NodeSignatures each : signatures.values()) {
        if (theirs.next().anyJob(position)) {
          each.markJob(position);
        }
      }
      return;
    }
    for (JobFacts job : jobs.get(position)) {
      NodeSignatures owner = signatures.get(job.key().nodeWright());
      if (owner != null) {
        owner.markJob(position);
      }
    }
  }

  private void copyEntry(int position, NodeIndex before, int old) {
    for (int i = 0; i < selected.size(); i++) {
      selected.get(i).nodes().set(position, before.selected.get(i).nodes().get(old));
    }
    var theirs = before.signatures.values().iterator();
    for (NodeSignatures each : signatures.values()) {
      each.copyFrom(position, theirs.next(), old);
    }
    needsOwnPlan.set(position, before.needsOwnPlan.get(old));
    untouched.set(position, before.untouched.get(old));
    linux.set(position, before.linux.get(old));
  }

  private void indexNode(int position) {
    NodeView node = nodes.value(position);
    for (SelectorMatches each : selected) {
      if (each.selector().matches(node.labels())) {
        each.nodes().set(position);
      }
    }
    Cursor<NodeRecord> records = ByName.copyOf(node.records()).cursor();
    Cursor<NodeConditions> conditions = ByName.copyOf(node.conditions()).cursor();
    signatures.forEach(
        (name, each) -> each.compute(position, records.at(name), conditions.at(name)));
    if (!node.taints().isEmpty()
        || node.ignored()
        || node.unschedulable()
        || node.persistentCordon()
        || node.marks().scaleDown().ours()
        || node.marks().disruption().present()
        || node.marks().unverified().present()) {
      needsOwnPlan.set(position);
    }
    untouched.set(position, node.untouched());
    linux.set(position, node.linux());
  }

  /// The boot IDs that the nodes report, by name.
  public ByName<String> bootIds() {
    ByName<String> known = bootIds;
    if (known == null) {
      ByName.Builder<String> reported = new ByName.Builder<>(nodes);
      for (int position = 0; position < nodes.size(); position++) {
        String id = nodes.value(position).bootId();
        if (!id.isEmpty()) {
          reported.add(nodes.name(position), id);
        }
      }
      known = reported.build();
      bootIds = known;
    }
    return known;
  }

  public ByName<NodeView> nodes() {
    return nodes;
  }

  /// The Jobs of all NodeWrights, by node position.
  public List<List<JobFacts>> jobs() {
    return jobs;
  }

  /// The Jobs whose node is not in the snapshot, by node name.
  public SortedMap<String, List<JobFacts>> jobsOfMissingNodes() {
    return jobsOfMissingNodes;
  }

  /// The nodes' signatures for one NodeWright, which must be in the snapshot.
  public NodeSignatures signatures(String nodeWright) {
    NodeSignatures found = signatures.get(nodeWright);
    if (found == null) {
      throw new IllegalArgumentException("no NodeWright " + nodeWright + " in the snapshot");
    }
    return found;
  }

  /// The positions of the nodes that a selector matches. It must be a selector from the snapshot,
  /// and the caller must not modify the result.
  public BitSet selected(LabelSelector selector) {
    for (SelectorMatches each : selected) {
      if (each.selector().equals(selector)) {
        return each.nodes();
      }
    }
    throw new IllegalArgumentException("no selector " + selector + " in the snapshot");
  }

  /// Like [#selected(LabelSelector)], but only for the nodes in `among`. Bit `n` of the result
  /// stands for the `n`th of those nodes.
  public BitSet selected(LabelSelector selector, BitSet among) {
    BitSet all = selected(selector);
    if (among.cardinality() == nodes.size()) {
      return all; // fast path: the subset is the whole cluster
    }
    BitSet found = new BitSet();
    int next = 0;
    for (int position = among.nextSetBit(0);
        position >= 0;
        position = among.nextSetBit(position + 1)) {
      found.set(next++, all.get(position));
    }
    return found;
  }

  /// The positions of the Linux nodes. The caller must not modify the result.
  public BitSet linux() {
    return linux;
  }

  /// Whether any node is new, meaning that it has none of the operator's annotations.
  public boolean anyUntouched() {
    return !untouched.isEmpty();
  }

  /// Whether the node has state that its signature does not cover, such as a taint, a cordon or the
  /// ignore label, and so cannot share a plan.
  public boolean needsOwnPlan(int position) {
    return needsOwnPlan.get(position);
  }
}
