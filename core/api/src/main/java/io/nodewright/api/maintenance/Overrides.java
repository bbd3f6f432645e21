package io.nodewright.api.maintenance;

import io.nodewright.api.Keys;
import io.nodewright.api.value.Times;
import io.nodewright.engine.maintenance.PolicyOverride;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The annotations that temporarily override a MaintenancePolicy. They are not spec fields, because
/// GitOps tools would revert an edit to the spec.
public final class Overrides {
  /// How many characters of the override's reason are copied to conditions and events.
  public static final int MAX_REASON = 256;

  private Overrides() {}

  /// Returns [PolicyOverride#NONE] if the expiry time is missing or malformed.
  static PolicyOverride read(Map<String, String> annotations) {
    String reason =
        annotations
            .getOrDefault(Keys.OVERRIDE_REASON, "")
            .codePoints()
            .limit(MAX_REASON)
            .mapToObj(Character::toString)
            .collect(Collectors.joining());
    return Times.parse(annotations.get(Keys.OVERRIDE_UNTIL))
        .map(
            until ->
                new PolicyOverride(
                    until, reason, Keys.TRUE.equals(annotations.get(Keys.OVERRIDE_LIMITS))))
        .orElse(PolicyOverride.NONE);
  }

  /// The annotations for a merge patch. [PolicyOverride#NONE] removes them all.
  public static Map<String, @Nullable String> annotations(PolicyOverride override) {
    boolean clear = override.equals(PolicyOverride.NONE);
    Map<String, @Nullable String> annotations = new LinkedHashMap<>();
    annotations.put(Keys.OVERRIDE_UNTIL, clear ? null : Times.text(override.until()));
    annotations.put(Keys.OVERRIDE_REASON, clear ? null : override.reason());
    annotations.put(Keys.OVERRIDE_LIMITS, override.ignoreLimits() ? Keys.TRUE : null);
    return annotations;
  }
}
