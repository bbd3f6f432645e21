package io.nodewright.engine.rollout;

/// How the batches of a compartment grow.
public sealed interface Strategy {

  /// No strategy: each batch is as large as the budget, and batches are not scored.
  record None() implements Strategy {}

  /// Every batch has the same size.
  record Fixed(int initialBatch, Thresholds thresholds) implements Strategy {
    public Fixed {
      RangeChecks.atLeast("initialBatch", initialBatch, 1);
    }
  }

  /// The size grows by `delta` after a successful batch, and shrinks by it after a failed one.
  record Linear(int initialBatch, int delta, Thresholds thresholds) implements Strategy {
    public Linear {
      RangeChecks.atLeast("initialBatch", initialBatch, 1);
      RangeChecks.atLeast("delta", delta, 1);
    }
  }

  /// The size is multiplied by `growthFactor` after a successful batch, and divided by it after a
  /// failed one.
  record Exponential(int initialBatch, int growthFactor, Thresholds thresholds)
      implements Strategy {
    public Exponential {
      RangeChecks.atLeast("initialBatch", initialBatch, 1);
      RangeChecks.atLeast("growthFactor", growthFactor, 1);
    }
  }

  /// When a batch succeeds and when the compartment stops.
  ///
  /// @param batchThreshold the percentage of a batch's nodes that must succeed
  /// @param failureThreshold the number of consecutive failed batches that stops the compartment; 0
  ///   for never
  /// @param safetyLimit the progress in percent from which failures no longer stop the compartment
  ///   or shrink its batches
  record Thresholds(int batchThreshold, int failureThreshold, int safetyLimit) {
    /// The API's defaults.
    public static final Thresholds DEFAULTS = new Thresholds(100, 0, 50);

    public Thresholds {
      RangeChecks.percent("batchThreshold", batchThreshold);
      RangeChecks.atLeast("failureThreshold", failureThreshold, 0);
      RangeChecks.percent("safetyLimit", safetyLimit);
    }

    /// The strategy's thresholds; [#DEFAULTS] if there is no strategy.
    public static Thresholds of(Strategy strategy) {
      return switch (strategy) {
        case None _ -> DEFAULTS;
        case Fixed(int _, var limits) -> limits;
        case Linear(int _, int _, var limits) -> limits;
        case Exponential(int _, int _, var limits) -> limits;
      };
    }
  }
}
