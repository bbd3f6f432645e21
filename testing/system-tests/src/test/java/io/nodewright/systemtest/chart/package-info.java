/// Tests the Helm chart, both rendered and installed on an API server.
@org.jspecify.annotations.NullMarked
package io.nodewright.systemtest.chart;
