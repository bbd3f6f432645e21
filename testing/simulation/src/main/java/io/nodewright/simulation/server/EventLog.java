package io.nodewright.simulation.server;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// Counts Kubernetes events without storing them.
public final class EventLog {

  private final SortedMap<Entry, Integer> counts = new TreeMap<>();

  /// Counts an event.
  ///
  /// @param regardingKind such as `Node`
  /// @param regarding the object's name
  public void record(String regardingKind, String regarding, String reason, String action) {
    counts.merge(new Entry(regardingKind, regarding, reason, action), 1, Integer::sum);
  }

  public SortedMap<Entry, Integer> counts() {
    return Collections.unmodifiableSortedMap(counts);
  }

  /// The fields by which events are grouped for counting.
  public record Entry(String regardingKind, String regarding, String reason, String action)
      implements Comparable<Entry> {

    @Override
    public int compareTo(Entry other) {
      int order = regardingKind.compareTo(other.regardingKind);
      order = order != 0 ? order : regarding.compareTo(other.regarding);
      order = order != 0 ? order : reason.compareTo(other.reason);
      return order != 0 ? order : action.compareTo(other.action);
    }
  }
}
