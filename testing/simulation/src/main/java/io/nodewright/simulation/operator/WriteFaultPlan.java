package io.nodewright.simulation.operator;

/// Injects a crash or a lost response at one chosen write. Writes are numbered across all operator
/// processes of a run, so that any write can be chosen.
public final class WriteFaultPlan {

  private final long hit;
  private final WriteOutcome outcome;
  private Runnable death = () -> {};
  private long writes;

  private WriteFaultPlan(long hit, WriteOutcome outcome) {
    this.hit = hit;
    this.outcome = outcome;
  }

  public static WriteFaultPlan none() {
    return new WriteFaultPlan(-1, WriteOutcome.GOES_ON);
  }

  /// Injects the fault at one write.
  ///
  /// @param number the write's index, from 0
  public static WriteFaultPlan hitting(long number, WriteOutcome fate) {
    return new WriteFaultPlan(number, fate);
  }

  /// How many writes the operator has attempted.
  public long writes() {
    return writes;
  }

  /// Sets the action that kills the process.
  public void onDeath(Runnable act) {
    death = act;
  }

  WriteOutcome next() {
    return writes++ == hit ? outcome : WriteOutcome.GOES_ON;
  }

  void die() {
    death.run();
  }

  public enum WriteOutcome {
    /// The write is sent normally.
    GOES_ON,
    /// The process dies before sending the write.
    DIES_BEFORE,
    /// The process dies after the write is stored, before the response arrives.
    DIES_AFTER,
    /// The write is stored, but the response is lost.
    ANSWER_IS_LOST
  }
}
