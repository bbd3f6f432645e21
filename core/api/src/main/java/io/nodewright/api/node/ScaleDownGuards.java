package io.nodewright.api.node;

import io.nodewright.api.Keys;
import io.nodewright.engine.snapshot.NodeMarks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The annotations that keep the cluster-autoscaler and Karpenter from removing a node.
public final class ScaleDownGuards {
  /// The annotation keys. Each is set to `true`.
  public static final List<String> KEYS =
      List.of(
          "cluster-autoscaler.kubernetes.io/scale-down-disabled", "karpenter.sh/do-not-disrupt");

  private ScaleDownGuards() {}

  /// Reads which of [#KEYS] the operator added to the node, and which someone else did.
  public static NodeMarks.ScaleDown read(Map<String, String> annotations) {
    String record = annotations.get(Keys.SCALE_DOWN_GUARDS);
    List<String> recorded = record == null ? List.of() : List.of(record.split(",", -1));
    List<String> added = new ArrayList<>();
    List<String> foreign = new ArrayList<>();
    for (String key : KEYS) {
      String value = annotations.get(key);
      if (value != null) {
        (recorded.contains(key) && value.equals(Keys.TRUE) ? added : foreign).add(key);
      }
    }
    return new NodeMarks.ScaleDown(record != null, added, foreign);
  }

  /// @param unannotated whether the patch already tests that the node has no annotations
  static void add(
      NodeMarks.ScaleDown seen,
      boolean unannotated,
      List<PatchOperation> tests,
      List<PatchOperation> changes) {
    List<String> missing = KEYS.stream().filter(key -> !seen.foreign().contains(key)).toList();
    if (!unannotated) {
      tests.add(new PatchOperation.TestAbsent(path(Keys.SCALE_DOWN_GUARDS)));
      missing.forEach(key -> tests.add(new PatchOperation.TestAbsent(path(key))));
    }
    missing.forEach(key -> changes.add(new PatchOperation.Add(path(key), Keys.TRUE)));
    changes.add(new PatchOperation.Add(path(Keys.SCALE_DOWN_GUARDS), String.join(",", missing)));
  }

  static void remove(NodeMarks.ScaleDown seen, List<PatchOperation> changes) {
    if (seen.ours()) {
      seen.added().forEach(key -> changes.add(new PatchOperation.Remove(path(key))));
      changes.add(new PatchOperation.Remove(path(Keys.SCALE_DOWN_GUARDS)));
    }
  }

  private static String path(String key) {
    return JsonPatch.pointer("metadata", "annotations", key);
  }
}
