package io.nodewright.api.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodSettingsTest {

  @Test
  void priorityClassAndPullPolicyReachStagePods() {
    StageFixture stage = StageFixture.aStage();
    JobSettings settings =
        new JobSettings(
            "nodewright",
            "example/agent:1",
            "/a",
            "/b",
            "",
            "256Mi",
            stage.settings().runtimeRequiredTaint(),
            true,
            "urgent",
            "Never");

    PodSpec pod = new StageJobs(settings).build(stage.stage()).getSpec().getTemplate().getSpec();

    assertEquals("urgent", pod.getPriorityClassName());
    assertEquals(
        List.of("Never", "Never", "Never"),
        pod.getInitContainers().stream().map(Container::getImagePullPolicy).toList());
  }
}
