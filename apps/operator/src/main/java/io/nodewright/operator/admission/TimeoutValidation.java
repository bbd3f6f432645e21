package io.nodewright.operator.admission;

import io.nodewright.api.admission.TimeoutFields;
import java.util.List;

/// Rejects invalid timeouts. It is served as the mutating webhook, because only that one precedes
/// the schema, whose errors for an int-or-string field omit the value or quote a pattern.
final class TimeoutValidation implements AdmissionWebhook {
  @Override
  public AdmissionResponse admit(AdmissionRequest request) {
    return TimeoutFields.missingUnit(request.object())
        .or(() -> TimeoutFields.malformed(request.object(), request.oldObject()))
        .map(AdmissionResponse::refused)
        .orElseGet(() -> AdmissionResponse.adding(List.of()));
  }
}
