package io.nodewright.cli.cluster;

import io.nodewright.api.internal.edit.NodeSummary;
import java.util.function.Consumer;

/// One page of a node list. Its nodes are parsed on demand.
final class NodePage {

  private final byte[] text;
  private final String next;
  private final String version;

  NodePage(byte[] text, String next, String version) {
    this.text = text;
    this.next = next;
    this.version = version;
  }

  /// Parses only the list metadata.
  static NodePage of(byte[] text) {
    return NodeReader.page(text);
  }

  /// The continue token; empty on the last page.
  String next() {
    return next;
  }

  String version() {
    return version;
  }

  void each(Consumer<NodeSummary> reader) {
    NodeReader.items(text, reader);
  }
}
