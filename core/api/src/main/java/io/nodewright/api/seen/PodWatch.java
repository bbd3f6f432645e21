package io.nodewright.api.seen;

import io.nodewright.engine.drain.PodView;
import java.util.List;

/// A running watch on a set of pods.
public interface PodWatch {

  /// Whether the initial list has completed. Until then, [#pods] may be incomplete.
  boolean known();

  List<PodView> pods();

  void close();
}
