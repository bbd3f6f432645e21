package io.nodewright.operator.certificates;

/// A certificate or private key is missing, malformed or mismatched.
public final class UnusableCertificateException extends Exception {

  private static final long serialVersionUID = 1L;

  UnusableCertificateException(String message) {
    super(message);
  }
}
