package io.nodewright.systemtest.kill;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.node.RolloutAnnotation;
import io.nodewright.engine.snapshot.JobRetry;
import io.nodewright.engine.snapshot.RolloutRecord;
import io.nodewright.sandbox.ConflictRetryingEdits;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Each kill between a stage's start and the creation of its Job counts as a retry. The kill tests
/// cause about ten for each Job, which would delay it by a quarter of an hour.
final class JobBackOffs {
  private JobBackOffs() {}

  /// Sets every retry count to zero. The records stay, so the operator must still remove them.
  static void reset(KubernetesClient client) {
    for (Node node : client.nodes().list().getItems()) {
      ConflictRetryingEdits.edit(
          client.nodes().withName(node.getMetadata().getName()), JobBackOffs::withoutCounts);
    }
  }

  private static Node withoutCounts(Node node) {
    Map<String, String> annotations =
        new TreeMap<>(NullDefaults.map(node.getMetadata().getAnnotations()));
    annotations.replaceAll(
        (key, value) -> key.startsWith(Keys.rollout("")) ? withoutCounts(value) : value);
    node.getMetadata().setAnnotations(annotations);
    return node;
  }

  private static String withoutCounts(String annotation) {
    RolloutRecord rollout = RolloutAnnotation.read(annotation);
    SortedMap<String, JobRetry> retries = new TreeMap<>(rollout.retries());
    retries.replaceAll(
        (_, old) ->
            new JobRetry(
                old.generation(), 0, old.since(), old.last(), old.reason(), old.message()));
    return retries.isEmpty() ? annotation : RolloutAnnotation.write(rollout.withRetries(retries));
  }
}
