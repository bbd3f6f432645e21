package io.nodewright.api.seen;

import io.nodewright.api.job.OwnedAttempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.snapshot.NodeWrightView;

/// Requests live reads of objects that disappeared from a watch or list unexpectedly, since one
/// list may be wrong. The implementation checks with the API server later and updates the cache.
/// Until then, the object is treated as existing.
public interface LiveReadRequests {

  /// Whether a NodeWright's disappearance needs no live read: only once the operator's finalizer is
  /// gone. Ordering and the runtime-required taint depend on which NodeWrights exist, including
  /// those being deleted.
  static boolean mayVanish(NodeWrightView seen) {
    return !seen.finalizer();
  }

  /// Whether a Job's disappearance needs no live read: only if it had finished, because the
  /// package's next stage starts once the Job is gone.
  static boolean mayVanish(JobFacts seen) {
    return !seen.unfinished();
  }

  /// Whether a Pod's disappearance needs no live read: only if it had finished, because a deleted
  /// Job's Pod blocks new work until it is gone.
  static boolean mayVanish(OwnedAttempt seen) {
    return !seen.alive();
  }

  void nodeWright(NodeWrightView lost);

  void job(JobFacts lost);

  void attempt(OwnedAttempt lost);
}
