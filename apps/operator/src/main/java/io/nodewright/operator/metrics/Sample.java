package io.nodewright.operator.metrics;

import java.util.List;

/// The value of one time series.
///
/// @param labels label values in the order of [MetricFamily#labels]
record Sample(MetricFamily family, List<String> labels, double value) {

  Sample {
    labels = List.copyOf(labels);
  }
}
