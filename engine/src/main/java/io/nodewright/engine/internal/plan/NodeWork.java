package io.nodewright.engine.internal.plan;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Collects one node's record changes, ordered actions and wait reasons while the rules run.
final class NodeWork {

  private final NodeContext node;
  private SortedMap<PackageRef, PackageRecord> entries;
  private boolean entriesAreOwn;
  private final SortedMap<PackageRef, PackageRecord> put = new TreeMap<>();
  private final SortedSet<PackageRef> remove = new TreeSet<>();
  private final SortedSet<PackageRef> judged = new TreeSet<>();
  private final SortedSet<String> voided = new TreeSet<>();
  private boolean metadataWritten;
  private final List<NodeEdit> otherEdits = new ArrayList<>();
  private final List<Action> first = new ArrayList<>();
  private final List<Action> afterPatch = new ArrayList<>();
  private final List<Action> last = new ArrayList<>();
  private final SortedMap<String, String> told = new TreeMap<>();
  private final List<Verdict> verdicts = new ArrayList<>();

  NodeWork(NodeContext node) {
    this.node = node;
    this.entries = node.entries();
  }

  /// The record as it will be after this reconcile's patch.
  SortedMap<PackageRef, PackageRecord> entries() {
    return entriesAreOwn ? Collections.unmodifiableSortedMap(entries) : entries;
  }

  /// The record, to be changed: until then it is the stored one itself.
  private SortedMap<PackageRef, PackageRecord> ownEntries() {
    if (!entriesAreOwn) {
      entries = new TreeMap<>(entries);
      entriesAreOwn = true;
    }
    return entries;
  }

  void put(PackageRecord record) {
    ownEntries().put(record.ref(), record);
    remove.remove(record.ref());
    if (record.equals(node.entries().get(record.ref()))) {
      put.remove(record.ref()); // a patch that changes nothing is not sent, and tests nothing
    } else {
      put.put(record.ref(), record);
    }
  }

  void put(Map<PackageRef, PackageRecord> records) {
    records.values().forEach(this::put);
  }

  void remove(PackageRef ref) {
    ownEntries().remove(ref);
    put.remove(ref);
    remove.add(ref);
  }

  /// Takes keys of the NodeWright off the node, its whole record among them.
  void forget(SortedSet<NodeEdit.Key> keys) {
    ownEntries().clear();
    edit(new NodeEdit.Remove(keys));
  }

  /// Notes that evidence changed the package's record in this reconcile: no stage of it starts
  /// before a later reconcile has seen that stored.
  void judged(PackageRef ref) {
    judged.add(ref);
  }

  boolean wasJudged(PackageRef ref) {
    return judged.contains(ref);
  }

  /// Notes that a Job counts no more, whatever becomes of it: it goes.
  void voided(JobFacts job) {
    voided.add(job.name());
  }

  /// Whether the Job still tells anything: not once it is being deleted.
  boolean counts(JobFacts job) {
    return !job.deleting() && !voided.contains(job.name());
  }

  /// Whether the own cordon is given back in this reconcile.
  boolean releasesCordon() {
    for (NodeEdit edit : otherEdits) {
      if (edit instanceof NodeEdit.ReleaseCordon) {
        return true;
      }
    }
    return false;
  }

  /// Whether the NodeWright holds a cordon after this reconcile.
  boolean holdsCordon() {
    return node.record().cordons() ? !releasesCordon() : otherEdits.contains(new NodeEdit.Cordon());
  }

  void edit(NodeEdit edit) {
    otherEdits.add(edit);
  }

  /// Before the patch.
  void first(Action action) {
    first.add(action);
  }

  /// After the patch is stored, in the order given.
  void then(Action action) {
    afterPatch.add(action);
  }

  /// The node-metadata ConfigMap is written, once, before what comes after.
  void metadata() {
    if (!metadataWritten) {
      metadataWritten = true;
      ReconcileContext context = node.context();
      then(
          new Action.WriteNodeMetadata(node.node(), context.view(), context.packagesFingerprint()));
    }
  }

  /// After everything else.
  void last(Action action) {
    last.add(action);
  }

  /// Reports something that stands, when it begins and when its text changes; before all else,
  /// since what it tells of was seen.
  ///
  /// @param topic what it is about, among the topics of this node
  /// @param text what is compared with the last time
  void emit(String topic, String text, Action... events) {
    String key = node.name() + " " + topic;
    told.put(key, text);
    if (!text.equals(node.context().emittedBefore().get(key))) {
      first.addAll(List.of(events));
    }
  }

  /// What was reported, by node and topic.
  SortedMap<String, String> told() {
    return Collections.unmodifiableSortedMap(told);
  }

  void report(
      String packageName, Verdict.Reason reason, String message, Since since, String release) {
    report(new Verdict(node.name(), packageName, reason, message, since, release));
  }

  void report(Verdict verdict) {
    verdicts.add(verdict);
  }

  List<Verdict> verdicts() {
    return List.copyOf(verdicts);
  }

  /// Whether the record is left as it is stored.
  boolean recordStays() {
    return !entriesAreOwn;
  }

  /// Whether any stage begins or any record changes.
  boolean changesRecord() {
    return !put.isEmpty() || !remove.isEmpty();
  }

  boolean idle() {
    return first.isEmpty()
        && afterPatch.isEmpty()
        && last.isEmpty()
        && !changesRecord()
        && otherEdits.isEmpty();
  }

  /// Publishes the node's status where it differs from what is stored.
  void publish(Status status) {
    String word = status.word();
    if (!node.record().statusText().equals(word) || !node.record().statusLabel().equals(word)) {
      otherEdits.add(new NodeEdit.PutStatus(status));
    }
    String version = node.context().settings().operatorVersion();
    boolean patches = changesRecord() || !otherEdits.isEmpty();
    if (patches && !node.record().versionText().equals(version)) {
      otherEdits.add(new NodeEdit.PutVersion(version));
    }
  }

  /// All actions, in order.
  List<Action> actions() {
    List<NodeEdit> edits = new ArrayList<>();
    if (changesRecord()) {
      edits.add(new NodeEdit.PutRecords(put, remove));
    }
    edits.addAll(otherEdits);
    List<Action> all = new ArrayList<>(first);
    if (!edits.isEmpty()) {
      all.add(new Action.PatchNode(node.node(), node.context().name(), edits));
    }
    all.addAll(afterPatch);
    all.addAll(last);
    confirmNode(all);
    return all;
  }

  /// What the node carries is read before anything is taken away because of it. A patch before that
  /// does as well: it tests the record.
  private void confirmNode(List<Action> all) {
    for (int i = 0; i < all.size() && !(all.get(i) instanceof Action.PatchNode); i++) {
      if (takesAway(all.get(i))) {
        all.add(i, new Action.ConfirmNode(node.node(), node.context().name()));
        return;
      }
    }
  }

  /// Whether it ends work, sets a result aside or makes a pod leave.
  private static boolean takesAway(Action action) {
    return action instanceof Action.DeleteJob
        || action instanceof Action.EndInterruptJob
        || action instanceof Action.EvictPod
        || action instanceof Action.DeletePod
        || (action instanceof Action.MarkJobProcessed mark && !mark.seen().processed());
  }
}
