package io.nodewright.cli.sequence;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.status.Condition;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.SandboxNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Watches the NodeWright, Jobs, Nodes and hosts of one sequence.
final class RolloutObserver implements AutoCloseable {
  private final List<SandboxNode> hosts;
  private final Map<String, Integer> stepsBefore = new HashMap<>();
  private final SortedSet<String> cordoned = new TreeSet<>();
  private final SharedIndexInformer<NodeWright> nodeWright;
  private final SharedIndexInformer<Job> jobs;
  private final SharedIndexInformer<Node> nodes;
  private int callsBefore;
  private int mostCordoned;
  private Milestone reached = Milestone.IMMEDIATELY;
  private volatile Instant lastChange = Instant.now();

  RolloutObserver(KubernetesClient client, String name, List<SandboxNode> hosts) {
    this.hosts = hosts;
    nodeWright = client.resources(NodeWright.class).withName(name).inform(onChange(_ -> changed()));
    jobs =
        client
            .batch()
            .v1()
            .jobs()
            .inNamespace(OperatorProcess.NAMESPACE)
            .withLabel(Keys.NAME, name)
            .inform(onChange(_ -> changed()));
    nodes = client.nodes().withLabel(Manifests.POOL, name).inform(onChange(this::nodeChanged));
  }

  /// Resets the milestone and the idle timer.
  synchronized void restart() {
    hosts.forEach(host -> stepsBefore.put(host.name(), HostState.steps(host).size()));
    callsBefore = calls();
    reached = Milestone.IMMEDIATELY;
    changed();
  }

  /// The latest milestone that any node has reached since [#restart]. Never [Milestone#SETTLED].
  synchronized Milestone reached() {
    for (SandboxNode host : hosts) {
      HostState.steps(host).stream()
          .skip(stepsBefore.getOrDefault(host.name(), 0))
          .forEach(step -> stepRan(step.mode()));
    }
    if (calls() > callsBefore) {
      reach(Milestone.HOST_INTERRUPTED);
    }
    return reached;
  }

  /// The Ready condition, if the operator has published it for `generation`.
  Optional<Condition> readyCondition(long generation) {
    return nodeWright.getStore().list().stream()
        .flatMap(resource -> NodeWrightViews.of(resource).status().conditions().stream())
        .filter(condition -> condition.type().equals("Ready"))
        .filter(condition -> condition.observedGeneration() == generation)
        .findFirst();
  }

  boolean jobsFinished() {
    return jobs.getStore().list().stream().allMatch(RolloutObserver::finished);
  }

  /// Whether no Job is running, and nothing has changed for `duration`.
  boolean idleFor(Duration duration) {
    return jobsFinished() && Instant.now().isAfter(lastChange.plus(duration));
  }

  synchronized List<String> cordoned() {
    return List.copyOf(cordoned);
  }

  synchronized int mostCordoned() {
    return mostCordoned;
  }

  @Override
  public void close() {
    nodeWright.close();
    jobs.close();
    nodes.close();
  }

  private synchronized void nodeChanged(Node node) {
    String name = node.getMetadata().getName();
    if (NullDefaults.flag(node.getSpec().getUnschedulable(), false)) {
      if (cordoned.add(name)) {
        mostCordoned = Math.max(mostCordoned, cordoned.size());
        reach(Milestone.NODE_CORDONED);
        changed();
      }
    } else if (cordoned.remove(name)) {
      reach(Milestone.NODE_UNCORDONED);
      changed();
    }
  }

  private void stepRan(String mode) {
    switch (mode) {
      case "apply", "apply-check", "upgrade", "uninstall" -> reach(Milestone.INSTALL_STEP_RAN);
      case "config" -> reach(Milestone.CONFIG_STEP_RAN);
      default -> {}
    }
  }

  private void reach(Milestone moment) {
    reached = Collections.max(List.of(reached, moment));
  }

  private void changed() {
    lastChange = Instant.now();
  }

  private int calls() {
    return hosts.stream().mapToInt(host -> HostState.calls(host).size()).sum();
  }

  private static boolean finished(Job job) {
    return job.getStatus() != null
        && job.getStatus().getConditions().stream()
            .anyMatch(condition -> List.of("Complete", "Failed").contains(condition.getType()));
  }

  private static <T extends HasMetadata> ResourceEventHandler<T> onChange(Consumer<T> handler) {
    return new ResourceEventHandler<>() {
      @Override
      public void onAdd(T object) {
        handler.accept(object);
      }

      @Override
      public void onUpdate(T before, T object) {
        handler.accept(object);
      }

      @Override
      public void onDelete(T object, boolean finalStateUnknown) {
        handler.accept(object);
      }
    };
  }
}
