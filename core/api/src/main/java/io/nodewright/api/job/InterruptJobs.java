package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpecBuilder;
import io.nodewright.api.Keys;
import io.nodewright.api.Names;
import io.nodewright.api.value.Durations;
import io.nodewright.engine.action.InterruptJob;
import io.nodewright.engine.lifecycle.JobKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Builds interrupt Jobs. A reboot kills the agent container. When the node is back, the container
/// restarts in the same Pod, and the agent finds that the interrupt has already run.
public final class InterruptJobs {

  /// The Job's `backoffLimit`, effectively unlimited. A failing interrupt is stopped by the Job's
  /// deadline or the operator's own restart limit instead.
  public static final int WITHOUT_END = Integer.MAX_VALUE;

  private final JobSettings settings;
  private final StageContainers containers;
  private final PodTolerations tolerations;

  public InterruptJobs(JobSettings settings) {
    this.settings = settings;
    this.containers = new StageContainers(settings);
    this.tolerations = new PodTolerations(settings);
  }

  public Job build(InterruptJob wanted) {
    JobKey key = wanted.key();
    Map<String, String> labels = JobLabels.of(key, wanted.generation());
    labels.put(Keys.INTERRUPT, Keys.INTERRUPT_VALUE);
    String identity = PackageIdentity.of(key, wanted.host()).json();
    JobSpecBuilder spec =
        new JobSpecBuilder()
            .withParallelism(1)
            .withCompletions(1)
            .withBackoffLimit(WITHOUT_END)
            .withPodReplacementPolicy("Failed");
    if (!wanted.deadline().isZero()) {
      spec.withActiveDeadlineSeconds(Math.max(1, Durations.wholeSeconds(wanted.deadline())));
    }
    Job job =
        new JobBuilder()
            .withNewMetadata()
            .withName(
                Names.interruptJob(
                    key.nodeWright(), key.stage(), wanted.interrupt().type(), key.node()))
            .withNamespace(settings.namespace())
            .withLabels(labels)
            .withAnnotations(annotations(wanted, identity))
            .withOwnerReferences(new Owner(key.nodeWright(), wanted.nodeWrightUid()).reference())
            .endMetadata()
            .withSpec(spec.build())
            .build();
    job.getSpec().setTemplate(PodTemplates.of(labels, identity, pod(wanted)));
    PinnedImages.pin(job, wanted.pulledImages(), wanted.host().agentImage(settings.agentImage()));
    return RequestedTemplates.annotate(job, wanted.host());
  }

  private static Map<String, String> annotations(InterruptJob wanted, String identity) {
    JobKey key = wanted.key();
    Map<String, String> annotations = new TreeMap<>();
    annotations.put(Keys.PACKAGE, identity);
    annotations.put(
        Keys.RESOURCE_ID,
        Names.resourceId(key.nodeWright(), wanted.nodeWrightUid(), wanted.generation()));
    annotations.put(Keys.COVERS, CoveredPackages.json(key.ref(), wanted.covers()));
    if (wanted.allowance() >= 0) {
      annotations.put(Keys.RESTART_ALLOWANCE, Integer.toString(wanted.allowance()));
    }
    return annotations;
  }

  private PodSpec pod(InterruptJob wanted) {
    PodSpecBuilder pod =
        new PodSpecBuilder()
            .withNodeName(wanted.key().node())
            .withRestartPolicy("OnFailure")
            .withHostPID(true)
            .withHostNetwork(true)
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withTolerations(tolerations.of(wanted.additionalTolerations()))
            .addNewVolume()
            .withName(Names.ROOT_VOLUME)
            .withNewHostPath()
            .withPath("/")
            .endHostPath()
            .endVolume()
            .withInitContainers(agent(wanted))
            .withContainers(containers.main(wanted.host()));
    pod.addAllToImagePullSecrets(settings.pullSecrets());
    if (!settings.priorityClassName().isEmpty()) {
      pod.withPriorityClassName(settings.priorityClassName());
    }
    return pod.build();
  }

  private Container agent(InterruptJob wanted) {
    AgentVariables variables = AgentVariables.of(settings, wanted);
    Map<String, Quantity> resources =
        Map.of("cpu", new Quantity("500m"), "memory", new Quantity(settings.interruptMemory()));
    return new ContainerBuilder()
        .withName(JobLayout.INTERRUPT_CONTAINER)
        .withImage(wanted.host().agentImage(settings.agentImage()))
        .withImagePullPolicy("IfNotPresent") // the registry may be unreachable after a reboot
        .withArgs(
            "interrupt",
            JobLayout.ROOT_MOUNT_PATH,
            variables.copyDir(),
            InterruptArgument.write(wanted.interrupt()))
        .withEnv(variables.all())
        .addAllToEnv(
            wanted.optionalUnits().isEmpty()
                ? List.of()
                : List.of(
                    AgentVariables.variable(
                        JobLayout.OPTIONAL_UNITS, String.join(" ", wanted.optionalUnits()))))
        .withSecurityContext(PodTemplates.root())
        .withNewResources()
        .withRequests(resources)
        .withLimits(resources)
        .endResources()
        .addNewVolumeMount()
        .withName(Names.ROOT_VOLUME)
        .withMountPath(JobLayout.ROOT_MOUNT_PATH)
        .withMountPropagation("HostToContainer")
        .endVolumeMount()
        .build();
  }
}
