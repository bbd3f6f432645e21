package io.nodewright.api.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.Yaml;
import io.nodewright.engine.lifecycle.EnvEntry;
import io.nodewright.engine.lifecycle.Evidence;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobTemplate;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Jobs and pods that an admission webhook has changed.
class MutatedJobsTest {
  private final StageFixture stage = StageFixture.aStage();

  private JobTemplate mutated() {
    Job job = stage.job();
    List<Container> init = job.getSpec().getTemplate().getSpec().getInitContainers();
    for (Container each : init) {
      each.setImage("mirror.test/" + each.getImage());
      each.getEnv().addFirst(new EnvVar("FIRST", "a", null));
      each.getEnv().add(new EnvVar("LAST", "z", null));
    }
    init.addFirst(new ContainerBuilder().withName("injected").build());
    return JobViews.of(job).orElseThrow().template();
  }

  private JobTemplate wanted(PackageSpec spec) {
    return JobTemplate.of(spec, Stage.APPLY, stage.settings().agentImage(), new TreeSet<>());
  }

  @Test
  void aMutationIsNoEdit() {
    assertTrue(mutated().matches(wanted(stage.spec())));
  }

  @Test
  void anEditIsStillNoticed() {
    assertFalse(mutated().matches(wanted(stage.spec().toBuilder().image("example/other").build())));
    assertFalse(
        mutated()
            .matches(
                wanted(stage.spec().toBuilder().env(List.of(new EnvEntry("A", "{}"))).build())));
  }

  @Test
  void aJobOfAnEarlierReleaseMatchesByItsTemplate() {
    Job job = stage.job();
    job.getMetadata().getAnnotations().remove(Keys.REQUESTED_TEMPLATE);

    assertTrue(JobViews.of(job).orElseThrow().template().matches(wanted(stage.spec())));
  }

  @Test
  void aKilledSidecarDoesNotHideTheErrorOfAStep() {
    Pod pod =
        Yaml.read(
            Pod.class,
            """
        spec: {nodeName: n, initContainers: [{name: mesh, restartPolicy: Always}, {name: step}]}
        status:
          phase: Failed
          initContainerStatuses:
            - {name: mesh, state: {terminated: {exitCode: 143}}}
            - {name: step, state: {terminated: {exitCode: 1, message: no such module}}}
        """);
    pod.setMetadata(stage.job().getSpec().getTemplate().getMetadata().edit().withName("p").build());
    JobFacts job =
        JobViews.of(stage.job())
            .orElseThrow()
            .withAttempts(List.of(AttemptViews.of(pod).orElseThrow().attempt()));

    assertEquals("no such module [container step]", Evidence.of(job, Instant.EPOCH).cause());
  }
}
