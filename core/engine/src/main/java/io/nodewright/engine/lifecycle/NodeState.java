package io.nodewright.engine.lifecycle;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// All that a node remembers for one NodeWright, or why that cannot be read.
public sealed interface NodeState {

  /// Nothing recorded: equal to an absent annotation and to `{}`.
  NodeState EMPTY = new Known(Collections.emptySortedMap());

  /// This record as it is copied to a status: without what only the node keeps.
  NodeState published();

  /// The readable records; none if the annotation is unreadable.
  static SortedMap<PackageRef, PackageRecord> entriesOf(NodeState state) {
    return state instanceof Known(var entries) ? entries : Collections.emptySortedMap();
  }

  /// A record that was understood.
  ///
  /// @param entries the packages' records by name and version; an absent one means not installed
  record Known(SortedMap<PackageRef, PackageRecord> entries) implements NodeState {
    /// Copies the entries.
    public Known {
      entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
    }

    /// The record of that package and version.
    public Optional<PackageRecord> entry(PackageRef ref) {
      return Optional.ofNullable(entries.get(ref));
    }

    @Override
    public NodeState published() {
      if (publishable()) {
        return this; // nearly always
      }
      SortedMap<PackageRef, PackageRecord> copies = new TreeMap<>();
      entries.forEach((ref, record) -> copies.put(ref, record.published()));
      return new Known(copies);
    }

    private boolean publishable() {
      for (PackageRecord record : entries.values()) {
        if (!record.publishable()) {
          return false;
        }
      }
      return true;
    }
  }

  /// A record that cannot be read; nothing is started or judged on the node until it is repaired.
  ///
  /// @param problem what is wrong with it, for people
  record Unreadable(String problem) implements NodeState {

    @Override
    public NodeState published() {
      return this;
    }
  }
}
