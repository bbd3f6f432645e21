package io.nodewright.operator.admission;

@FunctionalInterface
interface AdmissionWebhook {

  /// Responds to a request. An internal error is thrown, which makes the API server reject the
  /// write.
  AdmissionResponse admit(AdmissionRequest request);
}
