package io.nodewright.engine.rollout;

/// How many nodes of a group may be worked on at once.
public sealed interface Budget {

  /// No limit.
  record Unset() implements Budget {}

  /// An absolute number of nodes; with 0, no node starts.
  record Count(int nodes) implements Budget {
    public Count {
      RangeChecks.atLeast("count", nodes, 0);
    }
  }

  /// A percentage of the nodes, from 0 to 100.
  record Percent(int percent) implements Budget {
    public Percent {
      RangeChecks.percent("percent", percent);
    }
  }

  /// The budget as a number of nodes, for a group of `population` nodes. A percentage is rounded
  /// down but is at least 1, unless the group is empty.
  default int ceiling(int population) {
    return switch (this) {
      case Unset _ -> population;
      case Count(int nodes) -> nodes;
      case Percent(int percent) ->
          population == 0 ? 0 : (int) Math.max(1, (long) population * percent / 100);
    };
  }
}
