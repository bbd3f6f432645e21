package io.nodewright.operator.admission;

import io.nodewright.engine.maintenance.SilenceRule;
import io.nodewright.operator.settings.AlertmanagerSettings;
import java.util.List;

/// Checks `spec.silence` against the operator's settings.
final class SilenceValidation {
  private SilenceValidation() {}

  static List<String> warnings(SilenceRule rule, AdmissionContext context) {
    return rule.enabled() && !context.hasAlertmanager()
        ? List.of("spec.silence: " + AlertmanagerSettings.NOT_CONFIGURED)
        : List.of();
  }
}
