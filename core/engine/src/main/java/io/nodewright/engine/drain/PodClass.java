package io.nodewright.engine.drain;

import java.util.ArrayList;
import java.util.List;

/// How a drain treats a pod.
public sealed interface PodClass {

  /// Neither evicted nor waited for.
  record Ignored() implements PodClass {}

  /// Already terminating: the drain waits until the pod is gone, and does not evict it again.
  record Awaited() implements PodClass {}

  /// `drainConfig` forbids removing the pod, for one or two reasons, so the drain cannot finish.
  record Blocks(List<DrainBlocker> why) implements PodClass {
    public Blocks {
      why = List.copyOf(why);
    }
  }

  /// Deleted, bypassing its PodDisruptionBudget.
  record Deleted() implements PodClass {}

  /// Evicted, if its PodDisruptionBudget allows.
  record Evicted() implements PodClass {}

  /// Classifies a pod. The first rule that matches applies.
  static PodClass of(PodView pod, DrainSettings settings) {
    if (pod.finished()) {
      return new Ignored();
    }
    if (pod.mirror()) {
      return new Ignored();
    }
    if (pod.staysOnCordoned()) {
      return new Ignored();
    }
    if (pod.ofPackage()) {
      return new Ignored();
    }
    if (pod.controller() == PodView.Controller.DAEMON_SET && settings.ignoreDaemonSets()) {
      return new Ignored();
    }
    if (pod.terminating()) {
      return new Awaited();
    }
    List<DrainBlocker> why = blockers(pod, settings);
    if (!why.isEmpty()) {
      return new Blocks(why);
    }
    return settings.disableEviction() ? new Deleted() : new Evicted();
  }

  private static List<DrainBlocker> blockers(PodView pod, DrainSettings settings) {
    List<DrainBlocker> why = new ArrayList<>();
    if (pod.controller() == PodView.Controller.NONE && !settings.force()) {
      why.add(DrainBlocker.unmanaged(pod.ref()));
    }
    if (pod.emptyDir() && !settings.deleteEmptyDirData()) {
      why.add(DrainBlocker.emptyDir(pod.ref()));
    }
    return why;
  }
}
