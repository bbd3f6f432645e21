package io.nodewright.sandbox.workload;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Records how a sandbox's workload containers terminated.
public final class WorkloadLog {
  private final List<WorkloadEnd> ends = new CopyOnWriteArrayList<>();

  /// The terminations so far, oldest first.
  public List<WorkloadEnd> ends() {
    return List.copyOf(ends);
  }

  void add(WorkloadEnd end) {
    ends.add(end);
  }
}
