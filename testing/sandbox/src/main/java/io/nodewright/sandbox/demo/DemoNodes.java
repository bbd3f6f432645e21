package io.nodewright.sandbox.demo;

import java.util.List;
import java.util.stream.IntStream;

/// The demo's nodes, and the part that each plays.
record DemoNodes(List<String> names) {
  DemoNodes {
    names = List.copyOf(names);
  }

  static DemoNodes numbered(String prefix, int count) {
    return new DemoNodes(IntStream.range(0, count).mapToObj(i -> prefix + i).toList());
  }

  /// The node that runs the training pod.
  String training() {
    return names.get(names.size() > 2 ? 1 : 0);
  }

  /// The nodes that already have the kernel argument: every second one from the third.
  List<String> withArgument() {
    return IntStream.iterate(2, i -> i < names.size(), i -> i + 2).mapToObj(names::get).toList();
  }
}
