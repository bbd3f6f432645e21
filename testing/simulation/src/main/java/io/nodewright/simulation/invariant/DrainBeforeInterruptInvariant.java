package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// Invariant `V-drained`: when an interrupt Job is created or resumed, its node is cordoned and has
/// no evictable or protected Pod, not even a terminating one. Pods too new for the operator to have
/// seen are exempt.
final class DrainBeforeInterruptInvariant implements Invariant {

  private final Map<String, Instant> podsCreated = new HashMap<>();

  @Override
  public String id() {
    return "V-drained";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.kind() == Kind.POD && change.before() == null) {
      podsCreated.put(change.object().getMetadata().getUid(), change.at());
    }
    JobFacts job = context.releasedJob(change).orElse(null);
    if (job == null || !CheckContext.byOperator(change) || !job.key().stage().isInterrupt()) {
      return;
    }
    String name = job.key().node();
    Node node = context.state().nodes().get(name);
    NodeWrightView nodeWright = context.state().nodeWrights().get(job.key().nodeWright());
    if (node == null
        || nodeWright == null
        || !context.knewLatest("Node", name)
        || !context.knewLatest("NodeWright", nodeWright.name())) {
      return;
    }
    findings.checked(id());
    if (!UncordonInvariant.cordoned(node)) {
      findings.violated(
          id(), context.at(), "%s starts on %s without a cordon".formatted(job.name(), name));
    }
    Instant seen = context.decidedAt().minus(context.lag());
    for (Pod pod : context.state().server().list(Kind.POD)) {
      boolean shown =
          podsCreated.getOrDefault(pod.getMetadata().getUid(), Instant.MAX).isBefore(seen);
      if (name.equals(pod.getSpec().getNodeName())
          && shown
          && WorkloadPods.blocksInterrupt(pod, nodeWright)) {
        findings.violated(
            id(),
            context.at(),
            "%s starts on %s before %s is evicted"
                .formatted(job.name(), name, pod.getMetadata().getName()));
      }
    }
  }
}
