package io.nodewright.api.seen;

import io.nodewright.api.job.OwnedAttempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.snapshot.NodeWrightView;

/// Requests a live read (a GET that bypasses the cache) of an object that unexpectedly disappeared
/// from a watch or list, because a list can be incomplete. The read runs later and updates the
/// cache. Until then, the object is treated as existing.
public interface LiveReadRequests {

  /// Whether the NodeWright may leave the cache without a live read. One that has the operator's
  /// finalizer may not: ordering and the runtime-required taint depend on which NodeWrights exist,
  /// including those being deleted.
  static boolean mayVanish(NodeWrightView seen) {
    return !seen.finalizer();
  }

  /// Whether the Job may leave the cache without a live read. An unfinished Job may not: dropping
  /// it by mistake would start the package's next stage while the Job still runs.
  static boolean mayVanish(JobFacts seen) {
    return !seen.unfinished();
  }

  /// Whether the Pod may leave the cache without a live read. An unfinished Pod may not: once its
  /// Job is deleted, only the cached Pod tells the operator that the stage is still running.
  static boolean mayVanish(OwnedAttempt seen) {
    return !seen.alive();
  }

  void nodeWright(NodeWrightView lost);

  void job(JobFacts lost);

  void attempt(OwnedAttempt lost);
}
