package io.nodewright.api.job;

import io.nodewright.engine.lifecycle.Attempt;
import io.nodewright.engine.lifecycle.JobKey;

/// A Pod of one of the operator's Jobs, which is one attempt at a stage.
///
/// @param jobUid the UID of its Job; empty if the Pod is orphaned
/// @param key its NodeWright, package, stage and node, from its own annotation and labels
/// @param identified whether its package annotation is readable; if not, it does not count as an
///   attempt of its Job
public record OwnedAttempt(String jobUid, JobKey key, boolean identified, Attempt attempt) {

  public String node() {
    return key.node();
  }

  /// Whether the Pod may still be running.
  public boolean alive() {
    return switch (attempt.phase()) {
      case PENDING, RUNNING, UNKNOWN -> true;
      case SUCCEEDED, FAILED -> false;
    };
  }
}
