package io.nodewright.operator.leadership;

/// Determines when this replica is the leader.
public interface LeaderElection extends AutoCloseable {

  /// Joins the election without blocking.
  void start();

  /// Leaves the election and gives up leadership.
  @Override
  void close();

  /// No election: this replica leads as soon as it starts.
  ///
  /// @param onLeading called by [#start]
  static LeaderElection disabled(Runnable onLeading) {
    return new LeaderElection() {
      @Override
      public void start() {
        onLeading.run();
      }

      @Override
      public void close() {}
    };
  }
}
