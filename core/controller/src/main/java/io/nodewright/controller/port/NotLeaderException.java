package io.nodewright.controller.port;

/// A write was not sent because this replica is not the leader.
public final class NotLeaderException extends RuntimeException {

  private static final long serialVersionUID = 1;

  NotLeaderException() {
    super("write not sent: this replica is not the leader", null, false, false);
  }
}
