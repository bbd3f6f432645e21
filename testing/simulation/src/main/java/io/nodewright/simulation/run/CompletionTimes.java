package io.nodewright.simulation.run;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.server.Change;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// Records when each NodeWright first became `complete` on each node.
final class CompletionTimes extends RunObserver {

  private static final String STATUS = Keys.status("");

  private final SortedMap<String, Duration> completeAt = new TreeMap<>();

  @Override
  void changed(Change<?> change) {
    if (change.after() instanceof Node node) {
      NullDefaults.map(node.getMetadata().getAnnotations())
          .forEach(
              (key, value) -> {
                if (key.startsWith(STATUS) && value.equals("complete")) {
                  completeAt.putIfAbsent(
                      key.substring(STATUS.length()) + " " + change.name(), since(change.at()));
                }
              });
    }
  }

  SortedMap<String, Duration> completeAt() {
    return Collections.unmodifiableSortedMap(completeAt);
  }
}
