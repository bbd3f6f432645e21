package io.nodewright.engine.interrupt;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRef;

/// A package that needs an interrupt, which it may share with other packages on its node.
///
/// @param owed the interrupt that it needs
public record Member(PackageRef ref, Interrupt.Of owed, Standing standing) {

  /// A package's progress towards the interrupt.
  public enum Standing {
    /// It is still in an earlier stage, so the other packages wait for it.
    BUSY,
    /// It has finished the earlier stages and waits for the interrupt.
    READY,
    /// Its record is at the interrupt stage, but no Job covers it.
    BEGUN
  }
}
