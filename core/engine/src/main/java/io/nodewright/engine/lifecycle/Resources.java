package io.nodewright.engine.lifecycle;

import java.math.BigDecimal;

/// The CPU and memory requests and limits of a package's containers. Either all four are set, or
/// none.
public sealed interface Resources {

  /// None is set, so the namespace's LimitRange may supply defaults.
  record Unset() implements Resources {}

  /// Only for a Job: its pod requests nothing, so that it fits on a full node.
  record Unreserved() implements Resources {}

  /// All four are set. CPU is in cores, and memory in bytes.
  record Given(Amount cpuRequest, Amount cpuLimit, Amount memoryRequest, Amount memoryLimit)
      implements Resources {}

  /// A Kubernetes quantity.
  ///
  /// @param text as written in the spec
  record Amount(String text, BigDecimal value) {
    /// Compares the values only, so `1000m` equals `1`.
    @Override
    public boolean equals(Object other) {
      return other instanceof Amount amount && value.compareTo(amount.value) == 0;
    }

    /// The normalized value, which is the same for equal amounts.
    @Override
    public String toString() {
      return value.stripTrailingZeros().toPlainString();
    }

    @Override
    public int hashCode() {
      return value.stripTrailingZeros().hashCode();
    }
  }
}
