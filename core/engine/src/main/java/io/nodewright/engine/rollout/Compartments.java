package io.nodewright.engine.rollout;

import io.nodewright.engine.names.ByName;
import io.nodewright.engine.names.Cursor;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Which compartment each node is in.
public final class Compartments {

  private final SortedMap<String, CompartmentSpec> byName = new TreeMap<>();
  private final List<CompartmentSpec> named;
  private final boolean allAtOnce;

  /// The compartments of a policy.
  ///
  /// @param defaults the one for the rest
  /// @param named the others
  public Compartments(CompartmentSpec defaults, List<CompartmentSpec> named) {
    this(defaults, named, false);
  }

  private Compartments(CompartmentSpec defaults, List<CompartmentSpec> named, boolean allAtOnce) {
    this.allAtOnce = allAtOnce;
    this.named = List.copyOf(named);
    byName.put(CompartmentSpec.DEFAULT, defaults);
    named.forEach(c -> byName.put(c.name(), c));
  }

  /// The only compartment of a NodeWright without a policy: fixed batches as large as the ceiling.
  public static Compartments flat(Budget budget, int population) {
    int size = Math.max(1, budget.ceiling(population));
    return new Compartments(
        new CompartmentSpec(
            CompartmentSpec.DEFAULT,
            LabelSelector.EVERYTHING,
            budget,
            new Strategy.Fixed(size, Strategy.Thresholds.DEFAULTS)),
        List.of(),
        size >= population);
  }

  /// Whether nothing limits how many nodes run, so that a node that comes later waits for nobody:
  /// neither a policy nor a budget that is smaller than the fleet.
  public boolean allAtOnce() {
    return allAtOnce;
  }

  /// All compartments by name, `__default__` among them.
  public SortedMap<String, CompartmentSpec> byName() {
    return Collections.unmodifiableSortedMap(byName);
  }

  /// Assigns each node; a current member stays where its batch runs.
  ///
  /// @param labels by node, in scope
  /// @param stays compartment by current member
  /// @return compartment name by node
  public ByName<String> assign(
      SortedMap<String, ? extends Map<String, String>> labels, SortedMap<String, String> stays) {
    return assign(ByName.copyOf(labels), Selection.among(labels.values()), stays);
  }

  /// The same by a selection.
  ///
  /// @param scope nodes in scope by name
  public ByName<String> assign(
      ByName<?> scope, Selection selection, SortedMap<String, String> stays) {
    List<Matching> ranked = new ArrayList<>();
    for (CompartmentSpec spec : named) {
      ranked.add(new Matching(spec, selection.by(spec.selector())));
    }
    ranked.sort(
        Comparator.comparingInt((Matching each) -> risk(each.spec().strategy()))
            .thenComparingInt(each -> each.spec().budget().ceiling(each.nodes().cardinality()))
            .thenComparing(each -> each.spec().name()));
    ByName.Builder<String> assigned = new ByName.Builder<>(scope);
    Cursor<String> stay = ByName.copyOf(stays).cursor();
    for (int node = 0; node < scope.size(); node++) {
      String name = scope.name(node);
      String stayed = stay.at(name);
      assigned.add(
          name, stayed != null && byName.containsKey(stayed) ? stayed : home(node, ranked));
    }
    return assigned.build();
  }

  private static String home(int node, List<Matching> ranked) {
    for (Matching each : ranked) {
      if (each.nodes().get(node)) {
        return each.spec().name();
      }
    }
    return CompartmentSpec.DEFAULT;
  }

  /// Which nodes a compartment selects, by their place.
  private record Matching(CompartmentSpec spec, BitSet nodes) {}

  private static int risk(Strategy strategy) {
    return switch (strategy) {
      case Strategy.Fixed _ -> 0;
      case Strategy.Linear _ -> 1;
      case Strategy.Exponential _ -> 2;
      case Strategy.None _ -> 3;
    };
  }
}
