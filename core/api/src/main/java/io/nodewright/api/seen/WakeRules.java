package io.nodewright.api.seen;

/// The former name of [EnqueueRules].
///
/// @deprecated use [EnqueueRules]
@Deprecated
public final class WakeRules extends EnqueueRules {
  public WakeRules(Alarm alarm, JobsByNode jobs) {
    super(new AlarmEnqueuer(alarm), jobs);
  }
}
