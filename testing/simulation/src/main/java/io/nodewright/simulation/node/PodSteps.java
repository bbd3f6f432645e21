package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.simulation.fault.PodInfo;
import io.nodewright.simulation.fault.StepInfo;
import io.nodewright.simulation.fault.StepInfo.Step;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// Maps a Pod's init containers to package steps, and applies their effects to the host.
final class PodSteps {

  private static final int STAGE_CONTAINERS = 3;
  private static final String INTERRUPT = "interrupt";

  private final Kubelet kubelet;
  private final Pod pod;
  private final String job;
  private final int attempt;
  private final Optional<StageIdentity> identity;
  private final Optional<AgentStage> agent;

  PodSteps(Kubelet kubelet, Pod pod) {
    this.kubelet = kubelet;
    this.pod = pod;
    this.job =
        NullDefaults.list(pod.getMetadata().getOwnerReferences()).stream()
            .filter(each -> Boolean.TRUE.equals(each.getController()))
            .map(OwnerReference::getName)
            .findFirst()
            .orElse("");
    this.attempt = kubelet.host().registerPod(job, pod.getMetadata().getUid());
    this.identity = StageIdentity.of(pod);
    this.agent =
        identity
            .filter(each -> !each.packaged().stage().isInterrupt())
            .map(each -> new AgentStage(kubelet, each));
  }

  PodInfo facts() {
    return new PodInfo(
        kubelet.node(),
        pod.getMetadata().getName(),
        pod.getMetadata().getUid(),
        job,
        attempt,
        kubelet.now());
  }

  /// Records that the init container at this index has started.
  StepInfo begin(int index, SortedMap<String, String> config) {
    Step step = step(index);
    String stage = identity.map(each -> each.packaged().stage().word()).orElse("");
    String nodeWright = identity.map(each -> each.packaged().nodeWright()).orElse("");
    String name = identity.map(each -> each.packaged().ref().name()).orElse("");
    String version = identity.map(each -> each.packaged().ref().version()).orElse("");
    int earlier =
        kubelet
            .host()
            .countStart(
                String.join(
                    "|",
                    nodeWright,
                    name,
                    version,
                    stage,
                    step.name(),
                    identity.isPresent() ? "" : job));
    if (step == Step.WORK || step == Step.INTERRUPT) {
      identity.ifPresent(each -> kubelet.host().began(run(each, config)));
      agent.ifPresent(each -> AgentCall.run(() -> each.start(run(identity.orElseThrow(), config))));
    }
    return new StepInfo(facts(), nodeWright, name, version, stage, step, earlier, kubelet.now());
  }

  /// Applies the effects of a successful step to the host.
  void succeeded(StepInfo step, SortedMap<String, String> config) {
    if (identity.isEmpty()) {
      return;
    }
    Host.StageRun run = run(identity.get(), config);
    switch (step.step()) {
      case COPY -> {}
      case WORK, INTERRUPT -> {
        agent.ifPresent(each -> AgentCall.run(() -> each.finish(run)));
        kubelet.host().worked(run);
      }
      case CHECK -> {
        agent.ifPresent(each -> AgentCall.run(each::passChecks));
        kubelet.host().checked(run);
      }
    }
  }

  AgentInterrupt interrupt(int index) {
    String argument = pod.getSpec().getInitContainers().get(index).getArgs().getLast();
    return AgentCall.get(() -> new AgentInterrupt(kubelet, identity.orElseThrow(), argument));
  }

  private Host.StageRun run(StageIdentity each, SortedMap<String, String> config) {
    return new Host.StageRun(
        kubelet.now(),
        each.packaged().nodeWright(),
        each.nodeWrightUid(),
        each.generation(),
        each.packaged().ref(),
        each.packaged().stage(),
        config,
        pod.getMetadata().getUid(),
        job);
  }

  private Step step(int index) {
    List<Container> init = pod.getSpec().getInitContainers();
    if (init.get(index).getName().equals(INTERRUPT)) {
      return Step.INTERRUPT;
    }
    if (init.size() != STAGE_CONTAINERS) {
      return Step.WORK;
    }
    return switch (index) {
      case 0 -> Step.COPY;
      case 1 -> Step.WORK;
      default -> Step.CHECK;
    };
  }
}
