package io.nodewright.agent.step;

/// The root directory that a step runs in, which determines how it addresses host files.
///
/// @param changeTo the directory to chroot into; `/` for no chroot
/// @param prefix prepended to host paths; may be empty
/// @param description a phrase for messages, such as "on the host"
public record StepRoot(String changeTo, String prefix, String description) {

  /// Chrooted into the host.
  public static StepRoot host(String root) {
    return new StepRoot(root, "", "on the host");
  }

  /// In the agent's container, with host paths prefixed by the host mount.
  public static StepRoot container(String root) {
    return new StepRoot("/", root.equals("/") ? "" : root, "in the agent's container");
  }
}
