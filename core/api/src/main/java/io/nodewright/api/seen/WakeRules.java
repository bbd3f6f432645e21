package io.nodewright.api.seen;

/// Decides which NodeWrights to reconcile after a change. This is the former name of
/// [EnqueueRules].
///
/// @deprecated use [EnqueueRules]
@Deprecated
public final class WakeRules extends EnqueueRules {
  public WakeRules(Alarm alarm, JobsByNode jobs) {
    super(new AlarmEnqueuer(alarm), jobs);
  }
}
