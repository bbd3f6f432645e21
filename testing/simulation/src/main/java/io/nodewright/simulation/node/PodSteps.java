package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.simulation.fault.PodInfo;
import io.nodewright.simulation.fault.StepInfo;
import io.nodewright.simulation.fault.StepInfo.Step;
import io.nodewright.simulation.server.Kind;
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
  private final Optional<InspectionPod> inspection;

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
    this.inspection = InspectionPod.of(pod);
    this.agent =
        identity
            .filter(each -> !each.packaged().stage().isInterrupt())
            .map(each -> new AgentStage(kubelet, each, LibraryMark.on(pod)));
  }

  PodInfo facts() {
    return new PodInfo(
        kubelet.node(),
        pod.getMetadata().getName(),
        pod.getMetadata().getUid(),
        job,
        attempt,
        kubelet.trueTime());
  }

  /// Records that the init container at this index has started.
  StepInfo begin(int index, SortedMap<String, String> config) {
    if (inspection.isPresent()) {
      return beginInspection(inspection.get(), index == 0 ? Step.COPY : Step.WORK);
    }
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
    return new StepInfo(
        facts(), nodeWright, name, version, stage, step, earlier, kubelet.trueTime());
  }

  private StepInfo beginInspection(InspectionPod of, Step step) {
    String word = of.kind().word();
    int earlier =
        kubelet
            .host()
            .countStart(String.join("|", of.nodeWright(), of.ref().key(), word, step.name()));
    return new StepInfo(
        facts(),
        of.nodeWright(),
        of.ref().name(),
        of.ref().version(),
        word,
        step,
        earlier,
        kubelet.trueTime());
  }

  /// The termination message of a step that ran to its end. Only an answer is reported.
  String report(StepInfo step, SortedMap<String, String> config) {
    if (step.step() == Step.CHECK
        && LibraryMark.answers(pod)
        && !kubelet.faults().inspectionFails(step)) {
      var packaged = identity.orElseThrow().packaged();
      return new InspectionPod(
              Inspection.STILL_NEEDS_INTERRUPT, packaged.nodeWright(), packaged.ref())
          .report(kubelet.host(), pod.getSpec().getInitContainers().getLast(), config, false);
    }
    return inspection
        .filter(_ -> step.step() == Step.WORK)
        .map(
            each ->
                each.report(
                    kubelet.host(),
                    pod.getSpec().getInitContainers().getLast(),
                    config,
                    kubelet.faults().inspectionFails(step)))
        .orElse("");
  }

  /// Whether the node is drained: it has no unfinished ReplicaSet Pod that is older than this Pod.
  private boolean drained() {
    return kubelet.server().list(Kind.POD).stream()
        .noneMatch(
            other ->
                kubelet.node().equals(other.getSpec().getNodeName())
                    && !PodWorker.terminal(other)
                    && other
                            .getMetadata()
                            .getCreationTimestamp()
                            .compareTo(pod.getMetadata().getCreationTimestamp())
                        < 0
                    && NullDefaults.list(other.getMetadata().getOwnerReferences()).stream()
                        .anyMatch(owner -> "ReplicaSet".equals(owner.getKind())));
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
        if (run.stage() == Stage.CONFIG
            || (run.stage() == Stage.UNINSTALL && InspectionPod.judgesUninstall(pod))) {
          kubelet.host().reload(run.installation(), this::drained);
        }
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
        kubelet.trueTime(),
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
