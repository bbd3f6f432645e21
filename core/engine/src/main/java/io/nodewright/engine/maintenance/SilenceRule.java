package io.nodewright.engine.maintenance;

import java.time.Duration;
import java.util.List;

/// Which alerts a MaintenancePolicy silences while a node is down. It affects no rollout decision.
///
/// @param alertLabels the labels by which alerts name a node; each gets its own silence
/// @param matchers further conditions that an alert must meet
/// @param maxDuration how long one node may be silenced
public record SilenceRule(
    List<String> alertLabels, List<LabelMatcher> matchers, Duration maxDuration) {
  /// Silences nothing.
  public static final SilenceRule NONE = new SilenceRule(List.of(), List.of(), Duration.ZERO);

  public SilenceRule {
    alertLabels = List.copyOf(alertLabels);
    matchers = List.copyOf(matchers);
  }

  public boolean enabled() {
    return !alertLabels.isEmpty();
  }

  /// A condition on one label of an alert, with the fields of Alertmanager's API.
  ///
  /// @param isEqual false negates the condition
  public record LabelMatcher(String name, String value, boolean isRegex, boolean isEqual) {}
}
