/// Tests the operator's metrics, their authorization and the chart's alerts.
@NullMarked
package io.nodewright.systemtest.metrics;

import org.jspecify.annotations.NullMarked;
