package io.nodewright.systemtest.rollout;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.nodewright.api.Keys;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/// Records the minimum number of healthy workload pods and the maximum number of cordoned nodes
/// during a rollout.
public final class RolloutDisruptionRecorder implements AutoCloseable {
  private final Set<String> healthy = new HashSet<>();
  private final Set<String> cordonedByNodeWright = new HashSet<>();
  private final SharedIndexInformer<Pod> pods;
  private final SharedIndexInformer<Node> nodes;
  private int minHealthy;
  private int maxCordoned;

  /// Watches all nodes, and the pods in the `default` namespace whose `app` label has this value.
  public RolloutDisruptionRecorder(KubernetesClient client, String app) {
    pods =
        client
            .pods()
            .inNamespace("default")
            .withLabel("app", app)
            .inform(new MatchingNames<>(healthy, RolloutDisruptionRecorder::serves));
    nodes =
        client
            .nodes()
            .inform(
                new MatchingNames<>(
                    cordonedByNodeWright, RolloutDisruptionRecorder::cordonedByNodeWright));
  }

  /// Resets the minimum and maximum to the current values.
  synchronized void begin() {
    minHealthy = healthy.size();
    maxCordoned = cordonedByNodeWright.size();
  }

  /// The number of healthy workload pods, as the disruption controller counts them.
  synchronized int healthy() {
    return healthy.size();
  }

  synchronized int minHealthy() {
    return minHealthy;
  }

  /// The highest number of nodes that NodeWrights had cordoned at once.
  public synchronized int maxCordoned() {
    return maxCordoned;
  }

  /// Whether a NodeWright holds a cordon on `node`.
  static boolean cordonedByNodeWright(Node node) {
    return node.getMetadata().getAnnotations() != null
        && node.getMetadata().getAnnotations().keySet().stream()
            .anyMatch(key -> key.startsWith(Keys.cordon("")));
  }

  @Override
  public void close() {
    pods.close();
    nodes.close();
  }

  private static boolean serves(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() == null && Readiness.isPodReady(pod);
  }

  private synchronized void keep(Set<String> kept, String name, boolean holds) {
    if (holds) {
      kept.add(name);
    } else {
      kept.remove(name);
    }
    minHealthy = Math.min(minHealthy, healthy.size());
    maxCordoned = Math.max(maxCordoned, cordonedByNodeWright.size());
  }

  /// Maintains the set of names of the objects that match a predicate.
  private final class MatchingNames<T extends HasMetadata> implements ResourceEventHandler<T> {
    private final Set<String> names;
    private final Predicate<T> holds;

    private MatchingNames(Set<String> names, Predicate<T> holds) {
      this.names = names;
      this.holds = holds;
    }

    @Override
    public void onAdd(T object) {
      keep(names, object.getMetadata().getName(), holds.test(object));
    }

    @Override
    public void onUpdate(T before, T now) {
      keep(names, now.getMetadata().getName(), holds.test(now));
    }

    @Override
    public void onDelete(T object, boolean finalStateUnknown) {
      keep(names, object.getMetadata().getName(), false);
    }
  }
}
