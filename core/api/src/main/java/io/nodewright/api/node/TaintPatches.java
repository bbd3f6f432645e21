package io.nodewright.api.node;

import io.nodewright.api.Keys;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.Action.TaintNode;
import io.nodewright.engine.internal.shared.PendingTaint;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.NodeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// JSON Patches that add or remove the operator's taints. They leave other taints alone, including
/// any added concurrently. If the taint's index has changed, a test fails and nothing is modified.
public final class TaintPatches {

  private static final String TAINTS = JsonPatch.pointer("spec", "taints");
  private static final String ANNOTATIONS = JsonPatch.pointer("metadata", "annotations");

  private static final String OWN_TAINT =
      JsonPatch.pointer("metadata", "annotations", Keys.OWN_TAINT);

  private TaintPatches() {}

  /// Adds the taint, and the annotations that record it, to a node that has annotations.
  public static JsonPatch of(TaintNode action) {
    return patch(action, false);
  }

  /// Like [#of], for a node with no annotations. Empty if the observed node had any of the
  /// operator's annotations.
  public static Optional<JsonPatch> ofUnannotated(TaintNode action) {
    return action.seen().untouched() ? Optional.of(patch(action, true)) : Optional.empty();
  }

  private static JsonPatch patch(TaintNode action, boolean unannotated) {
    NodeView seen = action.seen();
    String mark =
        JsonPatch.pointer("metadata", "annotations", Keys.autoTaint(action.taint().key()));
    List<PatchOperation> all = new ArrayList<>();
    all.add(new PatchOperation.Test(JsonPatch.pointer("metadata", "uid"), seen.uid()));
    if (unannotated) {
      all.add(new PatchOperation.TestAbsent(ANNOTATIONS));
    } else if (seen.untouched()) {
      all.add(new PatchOperation.TestAbsent(mark));
    }
    add(action.taint(), seen, all, all);
    if (unannotated) {
      all.add(new PatchOperation.AddMap(ANNOTATIONS));
    }
    all.add(new PatchOperation.Add(mark, Keys.TRUE));
    all.add(new PatchOperation.Add(OWN_TAINT, Keys.TRUE));
    return new JsonPatch(all);
  }

  /// Removes taints of `taintPendingNodes`, whichever NodeWright added them.
  public static JsonPatch removePending(NodeView seen, List<Taint> gone) {
    List<PatchOperation> all = new ArrayList<>();
    removeByIndex(gone, seen, all, all);
    return new JsonPatch(all);
  }

  static void pending(
      Action.PatchNode action,
      boolean present,
      List<PatchOperation> tests,
      List<PatchOperation> changes) {
    Taint taint = PendingTaint.of(action.nodeWright());
    if (!present) {
      removeByIndex(List.of(taint), action.seen(), tests, changes);
    } else if (!action.seen().taints().contains(taint)) {
      add(taint, action.seen(), tests, changes);
    }
  }

  private static void add(
      Taint taint, NodeView seen, List<PatchOperation> tests, List<PatchOperation> changes) {
    boolean listed = !seen.taints().isEmpty();
    if (!listed) {
      tests.add(new PatchOperation.TestAbsent(TAINTS));
    }
    changes.add(new PatchOperation.AddTaint(TAINTS, taint, listed));
  }

  /// Removes runtime-required taints, and the annotation that records them.
  static void remove(
      List<Taint> gone, NodeView seen, List<PatchOperation> tests, List<PatchOperation> changes) {
    if (seen.marks().ownTaint()) {
      changes.add(new PatchOperation.Remove(OWN_TAINT));
    }
    removeByIndex(gone, seen, tests, changes);
  }

  /// Tests each taint first. Iterates backwards, so that a removal does not shift the other
  /// indexes.
  private static void removeByIndex(
      List<Taint> gone, NodeView seen, List<PatchOperation> tests, List<PatchOperation> changes) {
    for (int i = seen.taints().size() - 1; i >= 0; i--) {
      Taint taint = seen.taints().get(i);
      if (!gone.contains(taint)) {
        continue;
      }
      String path = TAINTS + "/" + i;
      tests.add(new PatchOperation.Test(path + "/key", taint.key()));
      tests.add(
          taint.value().isEmpty()
              ? new PatchOperation.TestAbsent(path + "/value")
              : new PatchOperation.Test(path + "/value", taint.value()));
      tests.add(new PatchOperation.Test(path + "/effect", taint.effect()));
      changes.add(new PatchOperation.Remove(path));
    }
  }
}
