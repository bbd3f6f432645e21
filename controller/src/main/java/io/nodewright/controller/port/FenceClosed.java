package io.nodewright.controller.port;

/// A write that did not begin, since this process does not lead. Nothing was sent.
public final class FenceClosed extends RuntimeException {

  private static final long serialVersionUID = 1;

  FenceClosed() {
    super("write not sent: this replica is not the leader", null, false, false);
  }
}
