package io.nodewright.operator.certificates;

/// Who issues the webhook certificate.
public enum CertificateSource {
  /// The operator issues it, and injects the CA into the webhook configurations.
  OPERATOR,
  /// Another tool, such as cert-manager, issues it and injects the CA. The operator only reads the
  /// Secret.
  EXTERNAL
}
