/// Tests admission with a real API server, which calls the webhooks through a load balancer that
/// stands in for a Service.
@NullMarked
package io.nodewright.systemtest.admission;

import org.jspecify.annotations.NullMarked;
