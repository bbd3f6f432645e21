package io.nodewright.api.v1alpha1;

/// The pattern that the CRD schema uses to validate Kubernetes quantities.
final class QuantitySchema {

  static final String PATTERN =
      "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]"
          + "|([eE](\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))))?$";

  private QuantitySchema() {}
}
