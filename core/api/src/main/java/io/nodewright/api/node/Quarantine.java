package io.nodewright.api.node;

import java.util.Map;

/// Reads NVSentinel's claim on a cordon. It writes with ordinary updates, so it does not become a
/// field manager of a cordon that was already there.
final class Quarantine {
  private static final String CORDONED = "quarantineHealthEventIsCordoned";
  private static final String EVENTS = "quarantineHealthEvent";
  private static final String VALIDATION = "nvsentinel.nvidia.com/validation-session";

  private Quarantine() {}

  /// Whether the node awaits a repair, or the validation that follows one. Some versions leave
  /// their annotations behind with an empty list of events.
  static boolean isOn(Map<String, String> annotations) {
    return annotations.containsKey(VALIDATION)
        || ("true".equalsIgnoreCase(annotations.get(CORDONED))
            && !"[]".equals(annotations.get(EVENTS)));
  }
}
