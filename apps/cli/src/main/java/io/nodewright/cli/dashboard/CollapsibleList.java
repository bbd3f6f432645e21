package io.nodewright.cli.dashboard;

import java.util.List;

/// A list whose second part is collapsed until the user opens it.
record CollapsibleList<T>(List<T> visible, List<T> hidden) {
  static <T> CollapsibleList<T> after(int count, List<T> all) {
    return new CollapsibleList<>(
        all.stream().limit(count).toList(), all.stream().skip(count).toList());
  }

  int more() {
    return hidden.size();
  }

  int size() {
    return visible.size() + hidden.size();
  }
}
