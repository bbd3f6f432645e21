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

/// Indexes a snapshot's nodes once for all NodeWrights. The next snapshot reuses the entries of
/// unchanged nodes.
public final class NodeIndex {

  /// How many more signatures than nodes may accumulate before the index is rebuilt.
  private static final int SPARE_SIGNATURES = 1_000;

  private final FleetSnapshot seen;
  private final ByName<NodeView> nodes;
  private final List<List<JobFacts>> jobs;
  private final SortedMap<String, List<JobFacts>> strayJobs = new TreeMap<>();
  private final List<Selected> selected = new ArrayList<>();
  private final SortedMap<String, NodeSignatures> signatures = new TreeMap<>();
  private final BitSet apart = new BitSet();
  private final BitSet untouched = new BitSet();
  private final BitSet linux = new BitSet();
  private @Nullable ByName<String> bootIds;

  /// The positions of the nodes that a selector matches.
  private record Selected(LabelSelector selector, BitSet nodes) {}

  private NodeIndex(FleetSnapshot seen, ByName<NodeView> nodes) {
    this.seen = seen;
    this.nodes = nodes;
    this.jobs = new ArrayList<>(Collections.nCopies(nodes.size(), List.of()));
    for (LabelSelector selector : selectors(seen)) {
      selected.add(new Selected(selector, new BitSet(nodes.size())));
    }
  }

  /// Builds an index from scratch.
  public static NodeIndex of(FleetSnapshot seen) {
    NodeIndex index = new NodeIndex(seen, ByName.copyOf(seen.nodes()));
    for (String name : seen.nodeWrights().keySet()) {
      index.signatures.put(name, new NodeSignatures(index.nodes.size()));
    }
    for (int place = 0; place < index.nodes.size(); place++) {
      index.see(place);
    }
    index.placeJobs();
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
    if (!sameBasis || worn()) {
      return of(now);
    }
    if (sameNodes(now)) {
      return this;
    }
    NodeIndex next = new NodeIndex(now, ByName.<NodeView>copyOf(now.nodes()).namedAs(nodes));
    signatures.forEach((name, each) -> next.signatures.put(name, each.next(next.nodes.size())));
    next.follow(this);
    next.placeJobs();
    return next;
  }

  @SuppressWarnings("ReferenceEquality") // one snapshot instance needs only one index
  private boolean isOf(FleetSnapshot now) {
    return seen == now;
  }

  /// The distinct node selectors of all NodeWrights and compartments.
  private static List<LabelSelector> selectors(FleetSnapshot seen) {
    List<LabelSelector> all = new ArrayList<>();
    seen.nodeWrights().values().forEach(each -> add(all, each.spec().nodeSelector()));
    for (PolicyView policy : seen.policies().values()) {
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
    return selected.stream().map(Selected::selector).toList();
  }

  @SuppressWarnings("ReferenceEquality") // the maps are immutable, so identity is enough
  private boolean sameNodes(FleetSnapshot now) {
    return seen.nodes() == now.nodes() && seen.jobs() == now.jobs();
  }

  /// Whether so many unused signatures have accumulated that the index should be rebuilt.
  private boolean worn() {
    for (NodeSignatures each : signatures.values()) {
      if (each.count() > nodes.size() + SPARE_SIGNATURES) {
        return true;
      }
    }
    return false;
  }

  @SuppressWarnings("ReferenceEquality") // views are immutable and shared, so identity is enough
  private void follow(NodeIndex before) {
    int old = 0;
    for (int place = 0; place < nodes.size(); place++) {
      String name = nodes.name(place);
      while (old < before.nodes.size() && before.nodes.name(old).compareTo(name) < 0) {
        old++;
      }
      if (old < before.nodes.size() && before.nodes.value(old) == nodes.value(place)) {
        keep(place, before, old);
      } else {
        see(place);
      }
    }
  }

  private void placeJobs() {
    ByName<List<JobFacts>> byNode = ByName.copyOf(seen.jobs());
    int[] places = nodes.eachPlaceOf(byNode);
    for (int i = 0; i < places.length; i++) {
      if (places[i] < 0) {
        strayJobs.put(byNode.name(i), byNode.value(i));
        continue;
      }
      jobs.set(places[i], byNode.value(i));
      for (JobFacts job : byNode.value(i)) {
        NodeSignatures owner = signatures.get(job.key().nodeWright());
        if (owner != null) {
          owner.worksAt(places[i]);
        }
      }
    }
  }

  private void keep(int place, NodeIndex before, int old) {
    for (int i = 0; i < selected.size(); i++) {
      selected.get(i).nodes().set(place, before.selected.get(i).nodes().get(old));
    }
    var theirs = before.signatures.values().iterator();
    for (NodeSignatures each : signatures.values()) {
      each.keep(place, theirs.next(), old);
    }
    apart.set(place, before.apart.get(old));
    untouched.set(place, before.untouched.get(old));
    linux.set(place, before.linux.get(old));
  }

  private void see(int place) {
    NodeView node = nodes.value(place);
    for (Selected each : selected) {
      if (each.selector().matches(node.labels())) {
        each.nodes().set(place);
      }
    }
    Cursor<NodeRecord> records = ByName.copyOf(node.records()).cursor();
    Cursor<NodeConditions> conditions = ByName.copyOf(node.conditions()).cursor();
    signatures.forEach((name, each) -> each.see(place, records.at(name), conditions.at(name)));
    if (!node.taints().isEmpty()
        || node.ignored()
        || node.unschedulable()
        || node.persistentCordon()
        || node.marks().scaleDown().ours()
        || node.marks().unverified().present()) {
      apart.set(place);
    }
    untouched.set(place, node.untouched());
    linux.set(place, node.linux());
  }

  /// The boot IDs that the nodes report, by name.
  public ByName<String> bootIds() {
    ByName<String> known = bootIds;
    if (known == null) {
      ByName.Builder<String> reported = new ByName.Builder<>(nodes);
      for (int place = 0; place < nodes.size(); place++) {
        String id = nodes.value(place).bootId();
        if (!id.isEmpty()) {
          reported.add(nodes.name(place), id);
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
  public SortedMap<String, List<JobFacts>> strayJobs() {
    return strayJobs;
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
    for (Selected each : selected) {
      if (each.selector().equals(selector)) {
        return each.nodes();
      }
    }
    throw new IllegalArgumentException("no selector " + selector + " in the snapshot");
  }

  /// Like [#selected(LabelSelector)], but restricted to `among`, and with positions counted within
  /// that subset.
  public BitSet selected(LabelSelector selector, BitSet among) {
    BitSet all = selected(selector);
    if (among.cardinality() == nodes.size()) {
      return all; // fast path: the subset is the whole cluster
    }
    BitSet found = new BitSet();
    int next = 0;
    for (int place = among.nextSetBit(0); place >= 0; place = among.nextSetBit(place + 1)) {
      found.set(next++, all.get(place));
    }
    return found;
  }

  /// The positions of the Linux nodes. The caller must not modify the result.
  public BitSet linux() {
    return linux;
  }

  /// Whether any node has none of our annotations.
  public boolean anyUntouched() {
    return !untouched.isEmpty();
  }

  /// Whether the node has state that its signature does not cover, such as a taint, a cordon or the
  /// ignore label, and so cannot share a plan.
  public boolean apart(int place) {
    return apart.get(place);
  }
}
