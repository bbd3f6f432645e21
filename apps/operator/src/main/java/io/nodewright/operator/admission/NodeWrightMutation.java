package io.nodewright.operator.admission;

import io.nodewright.api.admission.TimeoutFields;
import io.nodewright.api.internal.SafeguardFields;

/// Records the safeguards in use. Also rejects invalid timeouts, because only this webhook precedes
/// the schema, whose errors for an int-or-string field omit the value or quote a pattern.
final class NodeWrightMutation implements AdmissionWebhook {
  @Override
  public AdmissionResponse admit(AdmissionRequest request) {
    return TimeoutFields.missingUnit(request.object())
        .or(() -> TimeoutFields.malformed(request.object(), request.oldObject()))
        .map(AdmissionResponse::refused)
        .orElseGet(() -> AdmissionResponse.recording(SafeguardFields.NODEWRIGHT, request));
  }
}
