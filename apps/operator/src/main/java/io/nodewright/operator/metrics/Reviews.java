package io.nodewright.operator.metrics;

/// Decides whether a bearer token may read the metrics.
interface Reviews {

  Access review(String token);
}
