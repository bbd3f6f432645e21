package io.nodewright.operator.admission;

@FunctionalInterface
interface AdmissionWebhook {

  /// Responds to a request. If this method throws, the API server rejects the write.
  AdmissionResponse admit(AdmissionRequest request);
}
