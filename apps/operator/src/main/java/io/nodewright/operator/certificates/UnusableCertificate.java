package io.nodewright.operator.certificates;

/// A certificate or private key is missing, malformed or mismatched.
public final class UnusableCertificate extends Exception {

  private static final long serialVersionUID = 1L;

  UnusableCertificate(String message) {
    super(message);
  }
}
