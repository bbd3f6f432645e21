package io.nodewright.operator.metrics;

/// The result of authorizing a request for `/metrics`.
enum AccessDecision {
  GRANTED,
  /// The token is missing or invalid.
  UNKNOWN_READER,
  DENIED,
  /// The TokenReview or SubjectAccessReview failed, so the request is rejected.
  UNDECIDED
}
