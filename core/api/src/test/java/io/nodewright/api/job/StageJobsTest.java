package io.nodewright.api.job;

import static io.nodewright.api.job.StageFixture.aStage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.engine.action.StageJob;
import io.nodewright.engine.lifecycle.EnvEntry;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.rollout.Toleration;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

class StageJobsTest {

  private static final String P = "nodewright.nvidia.com/";

  @Test
  @DisplayName("an apply Job matches the golden file")
  void matchesTheGoldenFile() throws IOException {
    Job built =
        aStage()
            .withEnv("TUNING_PROFILE", "throughput")
            .withResources("100m", "500m", "128Mi", "512Mi")
            .withConfig("tuning.conf", "a")
            .withConfig("network.properties", "b")
            .withGrace(Duration.ofMinutes(5))
            .withTimeout(Duration.ofMinutes(30))
            .tolerating(
                new Toleration("nvidia.com/gpu", "Exists", "", "NoSchedule", Toleration.FOR_EVER))
            .job();

    KubernetesSerialization serialization = new KubernetesSerialization();
    Job golden;
    try (InputStream file =
        Objects.requireNonNull(getClass().getResourceAsStream("/stage-job-apply.yaml"))) {
      golden = serialization.unmarshal(file, Job.class);
    }
    assertEquals(sorted(serialization.asJson(golden)), sorted(serialization.asJson(built)));
  }

  @Test
  @DisplayName("the Job has the expected name, and its pod template has the same labels")
  void nameAndLabels() {
    Job job = aStage().job();

    assertEquals("gpu-tuning-tuning-1-2-3-apply-worker-7-32372943", job.getMetadata().getName());
    assertEquals(
        Map.of(
            "velero.io/exclude-from-backup",
            "true",
            P + "name",
            "gpu-tuning",
            P + "package",
            "tuning-1.2.3",
            P + "stage",
            "apply",
            P + "node",
            "worker-7",
            P + "generation",
            "4"),
        job.getMetadata().getLabels());
    assertEquals(
        job.getMetadata().getLabels(), job.getSpec().getTemplate().getMetadata().getLabels());
  }

  @Test
  @DisplayName("a long node name is shortened in the label but not in nodeName")
  void longNodeName() {
    String node = "a".repeat(70) + ".example.com";

    Job job = aStage().on(node).job();

    assertEquals("a".repeat(54) + "-c1bcfe0a", job.getMetadata().getLabels().get(P + "node"));
    assertEquals(node, pod(job).getNodeName());
  }

  @Test
  @DisplayName(
      "the Job never restarts containers, limits each pod's run time, ignores disruptions and has no TTL")
  void retrySettings() {
    Job job = aStage().job();

    assertEquals("Never", pod(job).getRestartPolicy());
    assertEquals(1800, pod(job).getActiveDeadlineSeconds());
    assertNull(job.getSpec().getActiveDeadlineSeconds());
    assertEquals("Ignore", job.getSpec().getPodFailurePolicy().getRules().getFirst().getAction());
    assertEquals("Failed", job.getSpec().getPodReplacementPolicy());
    assertNull(job.getSpec().getTtlSecondsAfterFinished());
    assertNull(job.getSpec().getSuspend());
  }

  @Test
  @DisplayName("a zero timeout sets neither deadline field")
  void zeroTimeout() {
    Job job = aStage().withTimeout(Duration.ZERO).job();

    assertNull(pod(job).getActiveDeadlineSeconds());
    assertNull(job.getSpec().getActiveDeadlineSeconds());
  }

  @Test
  @DisplayName("the timeout is rounded up to whole seconds")
  void timeoutRounding() {
    assertEquals(
        90, pod(aStage().withTimeout(Duration.ofSeconds(90)).job()).getActiveDeadlineSeconds());
    assertEquals(
        2, pod(aStage().withTimeout(Duration.ofMillis(1500)).job()).getActiveDeadlineSeconds());
    assertEquals(
        1, pod(aStage().withTimeout(Duration.ofNanos(1)).job()).getActiveDeadlineSeconds());
  }

  @Test
  @DisplayName("containerSHA pins the image of the first init container and of the main container")
  void containerSha() {
    String digest = "sha256:" + "0".repeat(64);

    PodSpec pod = pod(aStage().pinned(digest).job());

    assertEquals("example/tuning@" + digest, pod.getInitContainers().getFirst().getImage());
    assertEquals("example/tuning@" + digest, pod.getContainers().getFirst().getImage());
  }

  @Test
  @DisplayName("agentImageOverride applies to the step and check containers only")
  void agentImageOverride() {
    PodSpec pod = pod(aStage().withAgent("example/agent:8").job());

    assertEquals(
        List.of("example/tuning:1.2.3", "example/agent:8", "example/agent:8"),
        pod.getInitContainers().stream().map(Container::getImage).toList());
  }

  @Test
  @DisplayName("the operator's SKYHOOK_NODE_ORDER comes after the user's, so it takes precedence")
  void environmentOrder() {
    Container work =
        pod(aStage().withEnv("SKYHOOK_NODE_ORDER", "9").job()).getInitContainers().get(1);

    assertEquals("SKYHOOK_NODE_ORDER", work.getEnv().getFirst().getName());
    assertEquals("9", work.getEnv().getFirst().getValue());
    assertEquals("SKYHOOK_NODE_ORDER", work.getEnv().getLast().getName());
    assertEquals("0", work.getEnv().getLast().getValue());
  }

  @Test
  @DisplayName("every init container mounts each config key by subPath, in sorted order")
  void configMounts() {
    PodSpec pod = pod(aStage().withConfig("b", "2").withConfig("a", "1").job());

    for (Container container : pod.getInitContainers()) {
      List<VolumeMount> mounts = container.getVolumeMounts();
      assertEquals(
          List.of("/skyhook-package/configmaps/a", "/skyhook-package/configmaps/b"),
          mounts.subList(2, 4).stream().map(VolumeMount::getMountPath).toList());
      assertEquals(
          List.of("a", "b"), mounts.subList(2, 4).stream().map(VolumeMount::getSubPath).toList());
    }
  }

  @Test
  @DisplayName("a package without config gets no package volume")
  void noConfigVolume() {
    PodSpec pod = pod(aStage().job());

    assertEquals(
        List.of("root-mount", "metadata-worker-7-589d18dd"),
        pod.getVolumes().stream().map(volume -> volume.getName()).toList());
  }

  @Test
  @DisplayName("an additional not-ready toleration replaces the default one")
  void additionalToleration() {
    Toleration minute =
        new Toleration("node.kubernetes.io/not-ready", "Exists", "", "NoExecute", 60);

    var tolerations = pod(aStage().tolerating(minute).job()).getTolerations();

    assertEquals(
        List.of(
            "node.kubernetes.io/unschedulable",
            "nodewright.nvidia.com",
            "skyhook.nvidia.com",
            "node.kubernetes.io/unreachable",
            "node.kubernetes.io/not-ready"),
        tolerations.stream().map(each -> each.getKey()).toList());
    assertEquals(60, tolerations.getLast().getTolerationSeconds());
  }

  @Test
  @DisplayName("imagePullSecrets is set only if a pull secret is configured")
  void pullSecret() {
    assertEquals(List.of(), pod(aStage().job()).getImagePullSecrets());
    assertEquals(
        "pull",
        pod(aStage().withPullSecret("pull").job()).getImagePullSecrets().getFirst().getName());
  }

  @Test
  @DisplayName(
      "the legacy taint gets its own toleration only if legacy support is on and the configured taint differs")
  void legacyToleration() {
    assertEquals(4, pod(aStage().withoutLegacy().job()).getTolerations().size());
    assertEquals(
        4,
        pod(aStage()
                .withRuntimeRequiredTaint(
                    new Taint("skyhook.nvidia.com", "runtime-required", "NoSchedule"))
                .job())
            .getTolerations()
            .size());
  }

  @Test
  @DisplayName("the check container's name has no hyphen before check, but its argument has one")
  void checkNames() {
    Container check = pod(aStage().of(Stage.POST_INTERRUPT).job()).getInitContainers().get(2);

    assertEquals("tuning-post-interruptcheck", check.getName());
    assertEquals("post-interrupt-check", check.getArgs().getFirst());
  }

  @Test
  @DisplayName("a package without resources gets no requests or limits")
  void noResources() {
    assertNull(pod(aStage().job()).getInitContainers().getFirst().getResources());
  }

  @Test
  @DisplayName("building a stage Job for an interrupt throws")
  void interrupts() {
    assertThrows(IllegalStateException.class, () -> aStage().of(Stage.INTERRUPT).job());
  }

  /// Pretty-prints the JSON with sorted keys, so that a mismatch gives a readable diff.
  private static String sorted(String json) {
    JsonMapper mapper =
        JsonMapper.builder().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS).build();
    return mapper
        .writerWithDefaultPrettyPrinter()
        .writeValueAsString(mapper.readValue(json, Object.class));
  }

  private static PodSpec pod(Job job) {
    return job.getSpec().getTemplate().getSpec();
  }

  private static Job build(boolean heldConfig, boolean ignoreMarkers) {
    StageJob plain = aStage().stage();
    return new StageJobs(aStage().settings())
        .build(plain.toBuilder().heldConfig(heldConfig).ignoreMarkers(ignoreMarkers).build());
  }

  @Test
  void heldConfigIsCopiedToADirectoryOfItsOwn() {
    assertNotEquals(
        pod(build(false, false)).getInitContainers().get(1).getArgs(),
        pod(build(true, false)).getInitContainers().get(1).getArgs());
  }

  @Test
  void ignoringMarkersDoesNotMakeAJobOutdated() {
    Job job = build(false, true);
    assertEquals(
        "OVERLAY_ALWAYS_RUN_STEP",
        pod(job).getInitContainers().get(1).getEnv().getLast().getName());
    assertEquals(
        JobViews.of(build(false, false)).orElseThrow().template(),
        JobViews.of(job).orElseThrow().template());
  }

  @Test
  void aJobMatchesItsSpecWithOrWithoutTheOptionalVariables() {
    EnvEntry secret =
        new EnvEntry(
            "KEY",
            "{\"name\":\"KEY\",\"valueFrom\":{\"secretKeyRef\":{\"key\":\"k\",\"name\":\"s\"}}}");
    Job job =
        new StageJobs(aStage().settings())
            .build(
                aStage().stage().toBuilder()
                    .spec(aStage().spec().toBuilder().env(List.of(secret)).build())
                    .rollback(true)
                    .build());
    List<EnvVar> env = job.getSpec().getTemplate().getSpec().getInitContainers().get(1).getEnv();
    assertEquals(List.of(secret), JobViews.of(job).orElseThrow().template().env());

    assertEquals(new EnvVar("NODEWRIGHT_SECRET_ENV", "KEY", null), env.removeLast());
    assertEquals(new EnvVar("NODEWRIGHT_ROLLBACK", "true", null), env.removeLast());
    assertEquals(List.of(secret), JobViews.of(job).orElseThrow().template().env());
  }
}
