package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.nodewright.api.Keys;
import java.util.Map;

/// Fixtures: a stage Job on node `n1`, and its pod.
public final class TestJobs {

  private static final Map<String, String> LABELS =
      Map.of(Keys.NAME, "nw", Keys.PACKAGE, "aide-1.0.0", Keys.STAGE, "apply", Keys.NODE, "n1");

  private TestJobs() {}

  public static Job job(String condition) {
    return new JobBuilder()
        .withNewMetadata()
        .withName("job")
        .withUid("uid-of-job")
        .withResourceVersion(condition.isEmpty() ? "10" : "11")
        .withLabels(LABELS)
        .withOwnerReferences(controller("NodeWright", "nw", "uid-of-nw"))
        .endMetadata()
        .withNewSpec()
        .withNewTemplate()
        .withNewSpec()
        .withNodeName("n1")
        .endSpec()
        .endTemplate()
        .endSpec()
        .withNewStatus()
        .addNewCondition()
        .withType(condition)
        .withStatus("True")
        .endCondition()
        .endStatus()
        .build();
  }

  static Pod pod(String phase) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("pod")
        .withUid("uid-of-pod")
        .withResourceVersion("12")
        .withLabels(LABELS)
        .withOwnerReferences(controller("Job", "job", "uid-of-job"))
        .endMetadata()
        .withNewSpec()
        .withNodeName("n1")
        .endSpec()
        .withNewStatus()
        .withPhase(phase)
        .endStatus()
        .build();
  }

  private static OwnerReference controller(String kind, String name, String uid) {
    return new OwnerReferenceBuilder()
        .withApiVersion(kind.equals("Job") ? "batch/v1" : "nodewright.nvidia.com/v1alpha1")
        .withKind(kind)
        .withName(name)
        .withUid(uid)
        .withController(true)
        .build();
  }
}
