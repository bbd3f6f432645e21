package io.nodewright.simulation.operator;

/// Injects a crash or a lost response at one chosen write. Writes are numbered across all operator
/// processes of a run, so each can be targeted in turn.
public final class WritePlan {

  private final long hit;
  private final Fate fate;
  private Runnable death = () -> {};
  private long writes;

  private WritePlan(long hit, Fate fate) {
    this.hit = hit;
    this.fate = fate;
  }

  /// Injects no fault.
  public static WritePlan none() {
    return new WritePlan(-1, Fate.GOES_ON);
  }

  /// Injects the fault at one write.
  ///
  /// @param number the write's index, from 0
  public static WritePlan hitting(long number, Fate fate) {
    return new WritePlan(number, fate);
  }

  /// How many writes the operator has attempted.
  public long writes() {
    return writes;
  }

  /// Sets the action that kills the process.
  public void onDeath(Runnable act) {
    death = act;
  }

  Fate next() {
    return writes++ == hit ? fate : Fate.GOES_ON;
  }

  void die() {
    death.run();
  }

  /// What happens to a write.
  public enum Fate {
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
