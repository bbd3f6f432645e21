package io.nodewright.operator.metrics;

/// Decides whether a bearer token may read the metrics.
interface AccessReviews {

  AccessDecision review(String token);
}
