package io.nodewright.engine.interrupt;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRef;

/// A package that needs the interrupt `owed` on a node, and may share one Job with the other
/// packages of its [InterruptGroup].
public record Member(PackageRef ref, Interrupt.Of owed, Standing standing) {

  /// A package's progress towards the interrupt.
  public enum Standing {
    /// It is still in an earlier stage, so the other packages wait for it.
    BUSY,
    /// It has finished the earlier stages and waits for the interrupt.
    READY,
    /// Its record is already at the interrupt stage, but the Job has yet to be created or is lost.
    BEGUN
  }
}
