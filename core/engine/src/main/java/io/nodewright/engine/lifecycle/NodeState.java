package io.nodewright.engine.lifecycle;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The parsed annotation `nodeState_<name>`: a node's package records for one NodeWright, or why
/// they cannot be read.
public sealed interface NodeState {

  /// No records. Both an absent annotation and `{}` parse to this.
  NodeState EMPTY = new Known(Collections.emptySortedMap());

  /// A copy for `status.nodeState`, without the fields that are stored only on the node.
  NodeState published();

  /// The readable records; none if the annotation is unreadable.
  static SortedMap<PackageRef, PackageRecord> entriesOf(NodeState state) {
    return state instanceof Known(var entries) ? entries : Collections.emptySortedMap();
  }

  /// A successfully parsed annotation.
  ///
  /// @param entries by package name and version; a package without a record is not installed
  record Known(SortedMap<PackageRef, PackageRecord> entries) implements NodeState {
    public Known {
      entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
    }

    public Optional<PackageRecord> entry(PackageRef ref) {
      return Optional.ofNullable(entries.get(ref));
    }

    @Override
    public NodeState published() {
      if (publishable()) {
        return this; // avoids a copy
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

  /// An annotation that cannot be parsed. No Job is started or processed on the node until it is
  /// repaired.
  record Unreadable(String problem) implements NodeState {

    @Override
    public NodeState published() {
      return this;
    }
  }
}
