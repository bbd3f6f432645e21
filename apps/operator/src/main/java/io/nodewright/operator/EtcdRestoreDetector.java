package io.nodewright.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.operator.leadership.Leadership;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Notices that resource versions have gone backwards, as they do when etcd is restored without a
/// revision bump. Every cache is then wrong, and watches stay silent without reporting an error.
final class EtcdRestoreDetector {

  private static final Logger LOG = LoggerFactory.getLogger(EtcdRestoreDetector.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  private final CountDownLatch restored = new CountDownLatch(1);
  private long highest;

  /// Takes the version from a consistent read. All reads must be of the same object or list, and
  /// must not overlap.
  synchronized void observe(String resourceVersion) {
    long version = Long.parseLong(resourceVersion);
    if (version < highest && !detected()) {
      LOG.atError()
          .addKeyValue("from", highest)
          .addKeyValue("to", version)
          .log(
              "the cluster's resourceVersion went backwards, so etcd was probably restored; exiting to discard the caches");
      restored.countDown();
    }
    highest = Math.max(highest, version);
  }

  /// Observes the version of an empty list, for a process that has no Lease to read.
  void poll(KubernetesClient client, String namespace, Scheduler scheduler) {
    try {
      observe(
          client
              .configMaps()
              .inNamespace(namespace)
              .withField("metadata.name", Leadership.LEASE)
              .list()
              .getMetadata()
              .getResourceVersion());
    } catch (KubernetesClientException e) {
      LOG.atDebug()
          .addKeyValue("error", e.getMessage())
          .log("failed to read the cluster's resourceVersion");
    } finally {
      scheduler.after(POLL_INTERVAL, () -> poll(client, namespace, scheduler));
    }
  }

  boolean detected() {
    return restored.getCount() == 0;
  }

  void await() throws InterruptedException {
    restored.await();
  }
}
