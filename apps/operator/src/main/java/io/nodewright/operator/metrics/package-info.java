/// The Prometheus metrics and their endpoint. NodeWright metrics derive from the status that each
/// reconcile computed, and are counted at scrape time so that they do not slow reconciles. The
/// endpoint is HTTPS only, and delegates authentication and authorization to the API server.
@NullMarked
package io.nodewright.operator.metrics;

import org.jspecify.annotations.NullMarked;
