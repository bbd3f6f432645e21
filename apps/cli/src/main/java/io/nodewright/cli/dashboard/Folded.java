package io.nodewright.cli.dashboard;

import java.util.List;

/// A list whose second part is collapsed until the user opens it.
record Folded<T>(List<T> visible, List<T> hidden) {
  static <T> Folded<T> after(int count, List<T> all) {
    return new Folded<>(all.stream().limit(count).toList(), all.stream().skip(count).toList());
  }

  int more() {
    return hidden.size();
  }

  int size() {
    return visible.size() + hidden.size();
  }
}
