package io.nodewright.simulation.invariant;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The invariant results of a run: how often each was checked and excused, and the violations.
public final class Findings {

  private final SortedMap<String, Long> checked = new TreeMap<>();
  private final SortedMap<String, Long> excused = new TreeMap<>();
  private final List<Violation> violations = new ArrayList<>();

  public void checked(String id) {
    checked.merge(id, 1L, Long::sum);
  }

  /// Records that a tolerance or a listed exception has waived a check, or a part of one.
  void excused(String id) {
    excused.merge(id, 1L, Long::sum);
  }

  public SortedMap<String, Long> excused() {
    return Collections.unmodifiableSortedMap(excused);
  }

  /// Records a violation.
  ///
  /// @param sentence what was observed, with names and values
  public void violated(String id, Instant at, String sentence) {
    violations.add(new Violation(id, at, sentence));
  }

  /// The number of checks by invariant id.
  public SortedMap<String, Long> checked() {
    return Collections.unmodifiableSortedMap(checked);
  }

  /// Whether any invariant was violated.
  public boolean broken() {
    return !violations.isEmpty();
  }

  /// The violations, in the order in which they were found.
  public List<Violation> violations() {
    return Collections.unmodifiableList(violations);
  }

  public record Violation(String id, Instant at, String message) {}
}
