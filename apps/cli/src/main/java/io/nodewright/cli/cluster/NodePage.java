package io.nodewright.cli.cluster;

import java.util.function.Consumer;

/// A page of a list of nodes, as it came.
final class NodePage {

  private final byte[] text;
  private final String next;
  private final String version;

  NodePage(byte[] text, String next, String version) {
    this.text = text;
    this.next = next;
    this.version = version;
  }

  /// Reads what goes with the page, and of the nodes nothing yet.
  static NodePage of(byte[] text) {
    return NodeReader.page(text);
  }

  /// Where to go on; empty on the last page.
  String next() {
    return next;
  }

  /// Version of the list.
  String version() {
    return version;
  }

  /// Reads its nodes.
  void each(Consumer<SeenNode> reader) {
    NodeReader.items(text, reader);
  }
}
