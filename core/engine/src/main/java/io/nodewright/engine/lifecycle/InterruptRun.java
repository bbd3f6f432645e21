package io.nodewright.engine.lifecycle;

/// The fields that only an interrupt Job has.
///
/// @param interrupt [Interrupt.None] for a stage Job, or if it cannot be parsed
/// @param cause the container's last error if the Job exceeded its restart limit; otherwise empty
/// @param resourceId its `SKYHOOK_RESOURCE_ID`; empty for a stage Job
public record InterruptRun(Interrupt interrupt, String cause, String resourceId) {
  /// The value for a Job that runs a stage rather than an interrupt.
  public static final InterruptRun NONE = new InterruptRun(new Interrupt.None(), "", "");

  public boolean reboots() {
    return interrupt instanceof Interrupt.Of(Interrupt.Type type, var _)
        && type == Interrupt.Type.REBOOT;
  }
}
