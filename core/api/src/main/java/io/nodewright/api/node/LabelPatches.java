package io.nodewright.api.node;

import io.nodewright.api.Keys;
import io.nodewright.api.value.Times;
import io.nodewright.engine.action.NodeEdit;
import io.nodewright.engine.snapshot.NodeRecord;
import io.nodewright.engine.snapshot.NodeView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Patches of the node labels that all NodeWrights share.
public final class LabelPatches {
  private static final String LABELS = "labels";

  private LabelPatches() {}

  /// Patches only the shared labels. Fails if any NodeWright's status or cordon has changed.
  public static JsonPatch of(NodeView seen, NodeEdit.Relabel edit, Collection<String> nodeWrights) {
    List<PatchOperation> tests = new ArrayList<>();
    List<PatchOperation> changes = new ArrayList<>();
    tests.add(new PatchOperation.Test(JsonPatch.pointer("metadata", "uid"), seen.uid()));
    // Skip these tests on a node without operator annotations: it may have no annotations map.
    for (String name : seen.untouched() ? List.<String>of() : nodeWrights) {
      NodeRecord record = seen.record(name);
      tests.add(NodePatches.test(annotation(Keys.status(name)), record.statusText()));
      tests.add(NodePatches.test(annotation(Keys.cordon(name)), record.cordonText()));
    }
    add(edit, seen, tests, changes);
    tests.addAll(changes);
    return new JsonPatch(tests);
  }

  /// Adds the label changes to a patch, testing the old value of only the `bootstrapped` label.
  /// Testing the others would fail a rollout's patch whenever `NodeLabelLoop` corrects one of them.
  static void add(
      NodeEdit.Relabel edit,
      NodeView seen,
      List<PatchOperation> tests,
      List<PatchOperation> changes) {
    if (seen.labels().isEmpty()) {
      NodePatches.addMap(LABELS, tests, changes);
    }
    edit.labels()
        .forEach(
            (key, value) -> {
              String path = JsonPatch.pointer("metadata", LABELS, key);
              changes.add(
                  value.equals(NodeRecord.ABSENT)
                      ? new PatchOperation.Remove(path)
                      : new PatchOperation.Add(path, value));
            });
    if (edit.labels().containsKey(Keys.BOOTSTRAPPED)) {
      if (!seen.labels().isEmpty()) {
        tests.add(
            NodePatches.test(
                JsonPatch.pointer("metadata", LABELS, Keys.BOOTSTRAPPED),
                seen.labels().getOrDefault(Keys.BOOTSTRAPPED, NodeRecord.ABSENT)));
      }
      changes.add(new PatchOperation.Add(annotation(Keys.BOOTSTRAPPED_AT), Times.text(edit.at())));
    }
  }

  private static String annotation(String key) {
    return JsonPatch.pointer("metadata", "annotations", key);
  }
}
