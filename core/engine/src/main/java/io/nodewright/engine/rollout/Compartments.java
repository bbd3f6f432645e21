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

/// A NodeWright's compartments, and the assignment of nodes to them.
public final class Compartments {

  private final SortedMap<String, CompartmentSpec> byName = new TreeMap<>();
  private final List<CompartmentSpec> named;
  private final boolean allAtOnce;
  private final boolean rolling;

  /// The compartments of a DeploymentPolicy.
  ///
  /// @param defaults the compartment for nodes that none of `named` selects
  public Compartments(CompartmentSpec defaults, List<CompartmentSpec> named) {
    this(defaults, named, false, false);
  }

  private Compartments(
      CompartmentSpec defaults, List<CompartmentSpec> named, boolean allAtOnce, boolean rolling) {
    this.rolling = rolling;
    this.allAtOnce = allAtOnce;
    this.named = List.copyOf(named);
    byName.put(CompartmentSpec.DEFAULT, defaults);
    named.forEach(c -> byName.put(c.name(), c));
  }

  /// The single compartment of a NodeWright without a DeploymentPolicy, with fixed batches as large
  /// as the budget.
  public static Compartments flat(Budget budget, int population) {
    int size = Math.max(1, budget.ceiling(population));
    return new Compartments(
        new CompartmentSpec(
            CompartmentSpec.DEFAULT,
            LabelSelector.EVERYTHING,
            budget,
            new Strategy.Fixed(size, Strategy.Thresholds.DEFAULTS)),
        List.of(),
        size >= population,
        false);
  }

  /// The single compartment of `strategy: Rolling`, which has no batches.
  public static Compartments rolling(Budget budget) {
    return new Compartments(
        new CompartmentSpec(
            CompartmentSpec.DEFAULT, LabelSelector.EVERYTHING, budget, new Strategy.None()),
        List.of(),
        false,
        true);
  }

  /// Whether a free slot is filled at once, instead of when the batch has ended.
  public boolean rolling() {
    return rolling;
  }

  /// Whether all nodes may run at once, so that a new node need not wait for the running batch.
  /// True if there is no policy and the budget covers every node.
  public boolean allAtOnce() {
    return allAtOnce;
  }

  /// All compartments by name, including `__default__`.
  public SortedMap<String, CompartmentSpec> byName() {
    return Collections.unmodifiableSortedMap(byName);
  }

  /// Assigns each node to a compartment. A member of a running batch stays in that batch's
  /// compartment.
  ///
  /// @param labels the labels of each selected node, by node name
  /// @param stays the compartment of each member of a running batch, by node name
  /// @return the compartment of each node
  public ByName<String> assign(
      SortedMap<String, ? extends Map<String, String>> labels, SortedMap<String, String> stays) {
    return assign(ByName.copyOf(labels), Selection.among(labels.values()), stays);
  }

  /// Like [#assign(SortedMap, SortedMap)], but matches selectors with `selection` instead of
  /// reading labels.
  ///
  /// @param scope the selected nodes, by name
  public ByName<String> assign(
      ByName<?> scope, Selection selection, SortedMap<String, String> stays) {
    List<CompartmentMatches> ranked = new ArrayList<>();
    for (CompartmentSpec spec : named) {
      ranked.add(new CompartmentMatches(spec, selection.by(spec.selector())));
    }
    ranked.sort(
        Comparator.comparingInt((CompartmentMatches each) -> risk(each.spec().strategy()))
            .thenComparingInt(each -> each.spec().budget().ceiling(each.nodes().cardinality()))
            .thenComparing(each -> each.spec().name()));
    ByName.Builder<String> assigned = new ByName.Builder<>(scope);
    Cursor<String> stay = ByName.copyOf(stays).cursor();
    for (int node = 0; node < scope.size(); node++) {
      String name = scope.name(node);
      String stayed = stay.at(name);
      assigned.add(
          name, stayed != null && byName.containsKey(stayed) ? stayed : firstMatch(node, ranked));
    }
    return assigned.build();
  }

  private static String firstMatch(int node, List<CompartmentMatches> ranked) {
    for (CompartmentMatches each : ranked) {
      if (each.nodes().get(node)) {
        return each.spec().name();
      }
    }
    return CompartmentSpec.DEFAULT;
  }

  /// The indexes of the nodes that a compartment selects.
  private record CompartmentMatches(CompartmentSpec spec, BitSet nodes) {}

  private static int risk(Strategy strategy) {
    return switch (strategy) {
      case Strategy.Fixed _ -> 0;
      case Strategy.Linear _ -> 1;
      case Strategy.Exponential _ -> 2;
      case Strategy.None _ -> 3;
    };
  }
}
