package io.nodewright.api.seen;

/// @deprecated use [EnqueueRules]
@Deprecated
public final class WakeRules extends EnqueueRules {
  public WakeRules(Alarm alarm, JobsByNode jobs) {
    super(new AlarmEnqueuer(alarm), jobs);
  }
}
