package io.nodewright.cli;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.nodewright.api.job.JobViews;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Records what the operator actually does, by watching its Jobs and the batch state in the status.
final class ObservedRollout implements AutoCloseable {
  private final Set<String> jobs = new HashSet<>();
  private final Map<String, List<String>> steps = new TreeMap<>();
  private final List<List<String>> batches = new ArrayList<>();
  private final List<Watch> watches;

  ObservedRollout(KubernetesClient client) {
    var jobApi = client.batch().v1().jobs().inNamespace("nodewright");
    jobApi.list().getItems().forEach(job -> jobs.add(job.getMetadata().getUid()));
    watches =
        List.of(
            jobApi.watch(new ForwardingWatcher<>(this::onJob)),
            client.resources(NodeWright.class).watch(new ForwardingWatcher<>(this::onStatus)));
  }

  /// The stages run, keyed by `node package:version`, and the interrupt types, keyed by node.
  synchronized Map<String, List<String>> steps() {
    return new TreeMap<>(steps);
  }

  synchronized List<List<String>> batches() {
    return List.copyOf(batches);
  }

  private synchronized void onJob(Job object) {
    JobFacts job = JobViews.of(object).orElseThrow();
    if (!jobs.add(job.uid())) {
      return;
    }
    Set<PackageRef> packages = new HashSet<>(job.covers());
    packages.add(job.key().ref());
    packages.forEach(ref -> add(job.key().node() + " " + ref.shown(), job.key().stage().word()));
    if (job.run().interrupt() instanceof Interrupt.Of interrupt) {
      add(job.key().node(), interrupt.type().word());
    }
  }

  private void add(String key, String step) {
    steps.computeIfAbsent(key, _ -> new ArrayList<>()).add(step);
  }

  private synchronized void onStatus(NodeWright object) {
    for (var compartment : NodeWrightViews.of(object).status().compartments().values()) {
      List<String> nodes = List.copyOf(compartment.batch().currentBatchNodes());
      if (!nodes.isEmpty() && (batches.isEmpty() || !batches.getLast().containsAll(nodes))) {
        batches.add(nodes);
      }
    }
  }

  @Override
  public void close() {
    watches.forEach(Watch::close);
  }

  private record ForwardingWatcher<T>(Consumer<T> consumer) implements Watcher<T> {
    @Override
    public void eventReceived(Watcher.Action action, T object) {
      consumer.accept(object);
    }

    @Override
    public void onClose(WatcherException cause) {
      throw new IllegalStateException(cause);
    }
  }
}
