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
public final class RolloutWatch implements AutoCloseable {
  private final Set<String> healthy = new HashSet<>();
  private final Set<String> ours = new HashSet<>();
  private final SharedIndexInformer<Pod> pods;
  private final SharedIndexInformer<Node> nodes;
  private int leastHealthy;
  private int mostOurs;

  /// Watches all nodes, and the pods labeled `app` in the `default` namespace.
  public RolloutWatch(KubernetesClient client, String app) {
    pods =
        client
            .pods()
            .inNamespace("default")
            .withLabel("app", app)
            .inform(new Kept<>(healthy, RolloutWatch::serves));
    nodes = client.nodes().inform(new Kept<>(ours, RolloutWatch::ours));
  }

  /// Resets the minimum and maximum to the current values.
  synchronized void begin() {
    leastHealthy = healthy.size();
    mostOurs = ours.size();
  }

  /// The number of healthy workload pods, as the disruption controller counts them.
  synchronized int healthy() {
    return healthy.size();
  }

  synchronized int leastHealthy() {
    return leastHealthy;
  }

  /// The highest number of nodes that NodeWrights had cordoned at once.
  public synchronized int mostOurs() {
    return mostOurs;
  }

  /// Whether a NodeWright holds a cordon on `node`.
  static boolean ours(Node node) {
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
    leastHealthy = Math.min(leastHealthy, healthy.size());
    mostOurs = Math.max(mostOurs, ours.size());
  }

  /// Maintains the set of names of the objects that match a predicate.
  private final class Kept<T extends HasMetadata> implements ResourceEventHandler<T> {
    private final Set<String> names;
    private final Predicate<T> holds;

    private Kept(Set<String> names, Predicate<T> holds) {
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
