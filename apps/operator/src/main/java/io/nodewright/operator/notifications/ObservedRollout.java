package io.nodewright.operator.notifications;

import io.nodewright.api.internal.PackageMasking;
import io.nodewright.controller.cache.Caches;
import io.nodewright.engine.names.Fingerprint;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.status.PublishedStatus;
import io.nodewright.masking.Masker;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/// The stored state of one NodeWright, from which its notifications are derived.
///
/// @param suspended whether it is paused or disabled
/// @param hasRun given a revision ID and a time, whether any node started that revision at or after
///   that time; scans all nodes
/// @param masker computed on demand, because it reads the config of every revision
record ObservedRollout(
    String name,
    String uid,
    boolean suspended,
    PublishedStatus status,
    Revisions revisions,
    BiPredicate<String, Instant> hasRun,
    Supplier<Masker> masker) {

  static ObservedRollout of(NodeWrightView view, Caches caches) {
    Revisions revisions =
        Revisions.of(caches.revisions().views().values(), view.name(), view.uid());
    return new ObservedRollout(
        view.name(),
        view.uid(),
        view.paused() || view.disabled(),
        view.status(),
        revisions,
        (revisionId, since) ->
            caches.nodes().views().values().stream()
                .map(node -> node.record(view.name()).rollout().value().history())
                .anyMatch(history -> history.find(revisionId, since).isPresent()),
        () -> PackageMasking.masker(view, revisions));
  }

  /// Creates a notification whose ID depends only on the NodeWright and `key`.
  Notification notification(String key, long revision, Notification.Content content, Instant time) {
    return new Notification(
        id(key), time.truncatedTo(ChronoUnit.SECONDS), name, revision, masked(content));
  }

  /// Hides the packages' values in a cause that can quote a step, because it leaves the cluster.
  private Notification.Content masked(Notification.Content content) {
    return switch (content.type()) {
      case STARTED, AWAITING_APPROVAL, COMPLETED -> content;
      case STALLED, ROLLED_BACK, DRIFTED ->
          new Notification.Content(
              content.type(),
              content.reason(),
              masker.get().mask(content.cause()),
              content.remedy());
    };
  }

  String id(String key) {
    Fingerprint id = new Fingerprint();
    id.add(uid);
    id.add(key);
    return id.hex();
  }
}
