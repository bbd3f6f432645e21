package io.nodewright.api.seen;

import io.nodewright.api.job.OwnedAttempt;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.snapshot.NodeWrightView;

/// Requests live reads of objects that vanished from the cache. This is the former name of
/// [LiveReadRequests].
///
/// @deprecated use [LiveReadRequests]
@Deprecated
public interface Doubts extends LiveReadRequests {
  static boolean mayVanish(NodeWrightView seen) {
    return LiveReadRequests.mayVanish(seen);
  }

  static boolean mayVanish(JobFacts seen) {
    return LiveReadRequests.mayVanish(seen);
  }

  static boolean mayVanish(OwnedAttempt seen) {
    return LiveReadRequests.mayVanish(seen);
  }
}
