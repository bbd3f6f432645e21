package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Warns once if an old API server or a proxy silently drops fields of our Jobs.
final class DroppedJobFieldsWarning {

  private static final Logger LOG = LoggerFactory.getLogger(DroppedJobFieldsWarning.class);

  private final AtomicBoolean warned = new AtomicBoolean();

  /// Compares the Job in a create request with the Job in the response.
  void check(Job sent, Job stored) {
    List<String> dropped = between(sent, stored);
    if (!dropped.isEmpty() && warned.compareAndSet(false, true)) {
      LOG.atWarn()
          .addKeyValue("job", sent.getMetadata().getName())
          .log(
              "the API server dropped {}; upgrade the cluster to Kubernetes 1.31 or later",
              String.join(" and ", dropped));
    }
  }

  private static List<String> between(Job sent, Job stored) {
    List<String> dropped = new ArrayList<>();
    if (sent.getSpec().getPodReplacementPolicy() != null
        && stored.getSpec().getPodReplacementPolicy() == null) {
      dropped.add("podReplacementPolicy (two attempts may run on a host at once)");
    }
    if (sent.getSpec().getPodFailurePolicy() != null
        && stored.getSpec().getPodFailurePolicy() == null) {
      dropped.add("podFailurePolicy (evictions count against the backoff limit)");
    }
    if (stored.getSpec().getSuspend() == null) { // a server that supports it sets a default
      dropped.add("suspend (a pause cannot stop a running stage)");
    }
    return dropped;
  }
}
