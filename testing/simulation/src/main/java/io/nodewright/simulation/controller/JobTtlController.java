package io.nodewright.simulation.controller;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.Metadata;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Deletes finished Jobs, in the foreground, once `ttlSecondsAfterFinished` has passed.
public final class JobTtlController {

  private static final Duration SOON = Duration.ofMillis(50);

  private final EventQueue queue;
  private final ApiServer server;
  private final ApiClient client;
  private final Map<String, EventQueue.Entry> due = new HashMap<>();

  private JobTtlController(EventQueue queue, ApiServer server) {
    this.queue = queue;
    this.server = server;
    this.client = server.as("ttl-after-finished-controller");
  }

  public static void start(EventQueue queue, ApiServer server) {
    JobTtlController it = new JobTtlController(queue, server);
    server.subscribe(Kind.JOB, it::changed);
  }

  private void changed(Change<Job> change) {
    String uid = change.object().getMetadata().getUid();
    EventQueue.Entry known = due.remove(uid);
    if (known != null) {
      known.cancel();
    }
    if (change.type() == Change.Type.DELETED || Metadata.deleting(change.object())) {
      return;
    }
    end(change.object())
        .ifPresent(
            end -> {
              Instant soonest = queue.now().plus(SOON);
              due.put(
                  uid,
                  queue.at(
                      end.isBefore(soonest) ? soonest : end,
                      "time to live",
                      () -> delete(change.name(), uid)));
            });
  }

  private static Optional<Instant> end(Job job) {
    Integer seconds = job.getSpec().getTtlSecondsAfterFinished();
    return seconds == null
        ? Optional.empty()
        : JobConditions.finishedAt(job).map(at -> at.plusSeconds(seconds));
  }

  private void delete(String name, String uid) {
    due.remove(uid);
    boolean still =
        server
            .get(Kind.JOB, name)
            .filter(each -> each.getMetadata().getUid().equals(uid))
            .isPresent();
    if (still) {
      client.delete(Kind.JOB, name, DeleteRequest.of(uid).foreground());
    }
  }
}
