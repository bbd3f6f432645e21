package io.nodewright.sandbox.kubelet;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.function.UnaryOperator;

/// The state that a pod's worker shares with the threads of its containers.
///
/// @param pod the pod as the kubelet first saw it
/// @param changed called after each change to `progress`
record PodContext(
    Pod pod,
    TerminationSignal termination,
    PodContainerStates progress,
    BackOff backOff,
    Runnable changed) {

  /// Updates the record of `container` and triggers a status report.
  void change(Container container, UnaryOperator<ContainerRecord> change) {
    progress.update(container.getName(), change);
    changed.run();
  }

  /// The pod as `name_namespace(uid)`, the format of kubelet messages.
  String podText() {
    var metadata = pod.getMetadata();
    return "%s_%s(%s)".formatted(metadata.getName(), metadata.getNamespace(), metadata.getUid());
  }
}
