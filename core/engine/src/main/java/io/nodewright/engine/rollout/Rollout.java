package io.nodewright.engine.rollout;

import io.nodewright.engine.names.ByName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/// The batch algorithm. It drops finished members, resumes the others, evaluates a finished batch
/// and admits the next. Slots and progress are derived from the nodes in each reconcile; only
/// membership, order and batch state are stored. Nodes are identified by their index in the scope,
/// and groups of nodes are bit sets.
public final class Rollout {

  private final Compartments compartments;
  private final ByName<RolloutNode> scope;
  private final Selection selection;
  private final boolean ignoreStops;
  private final BiPredicate<String, BatchState> admits;

  private final Members members;
  private final SortedMap<String, BatchState> batches = new TreeMap<>();
  private final SortedSet<String> running = new TreeSet<>();
  private final SortedSet<String> admitted = new TreeSet<>();
  private final SortedMap<String, BudgetHold> holds = new TreeMap<>();
  private final List<String> departed;
  private final List<BatchNews> news = new ArrayList<>();

  private Rollout(
      Membership memory,
      Compartments compartments,
      ByName<RolloutNode> scope,
      Selection selection,
      List<String> departed,
      long maxMemberBytes,
      boolean ignoreStops,
      BiPredicate<String, BatchState> admits,
      Instant now) {
    this.admits = admits;
    this.departed = departed;
    this.compartments = compartments;
    this.scope = scope;
    this.selection = selection;
    this.ignoreStops = ignoreStops;
    this.members = new Members(memory, scope, maxMemberBytes, now);
  }

  /// Runs the algorithm once.
  ///
  /// @param memory the stored membership
  /// @param scope the nodes in scope, by name
  /// @param ignoreStops whether stopped compartments continue, as they do while the NodeWright is
  ///   being deleted
  public static RolloutStep step(
      Membership memory,
      Compartments compartments,
      SortedMap<String, RolloutNode> scope,
      boolean ignoreStops,
      Instant now) {
    ByName<RolloutNode> nodes = ByName.copyOf(scope);
    return step(
        memory,
        compartments,
        nodes,
        Selection.among(nodes.values().stream().map(RolloutNode::labels).toList()),
        ignoreStops,
        now);
  }

  /// Runs the algorithm once, matching selectors with `selection` instead of reading the nodes'
  /// labels.
  public static RolloutStep step(
      Membership memory,
      Compartments compartments,
      ByName<RolloutNode> scope,
      Selection selection,
      boolean ignoreStops,
      Instant now) {
    return step(
        memory, compartments, scope, selection, List.of(), Long.MAX_VALUE, ignoreStops, now);
  }

  /// Runs the algorithm once, with nodes outside the scope that still count against the budget.
  ///
  /// @param departed nodes that left the selector while disrupted. Their labels no longer identify
  ///   their compartment, so they take a slot in each.
  /// @param maxMemberBytes the room for members in the status
  public static RolloutStep step(
      Membership memory,
      Compartments compartments,
      ByName<RolloutNode> scope,
      Selection selection,
      List<String> departed,
      long maxMemberBytes,
      boolean ignoreStops,
      Instant now) {
    return step(
        memory,
        compartments,
        scope,
        selection,
        departed,
        maxMemberBytes,
        ignoreStops,
        (_, batch) -> ignoreStops || !batch.shouldStop(),
        now);
  }

  /// Runs the algorithm once, letting the caller decide whether a compartment may admit further
  /// nodes.
  ///
  /// @param admits tests a compartment's name and its state after the last batch was evaluated
  public static RolloutStep step(
      Membership memory,
      Compartments compartments,
      ByName<RolloutNode> scope,
      Selection selection,
      List<String> departed,
      long maxMemberBytes,
      boolean ignoreStops,
      BiPredicate<String, BatchState> admits,
      Instant now) {
    return new Rollout(
            memory,
            compartments,
            scope,
            selection,
            departed,
            maxMemberBytes,
            ignoreStops,
            admits,
            now)
        .run(memory);
  }

  private RolloutStep run(Membership memory) {
    members.drop();
    ByName<String> homes = compartments.assign(scope, selection, currentHomes(memory));
    members.adoptWorking();
    SortedMap<String, BitSet> populations = populations(homes);
    compartments
        .byName()
        .forEach(
            (name, spec) ->
                runCompartment(spec, populations.getOrDefault(name, new BitSet()), memory));
    memory.batches().keySet().stream()
        .filter(name -> !compartments.byName().containsKey(name))
        .forEach(name -> news.add(new BatchNews.Removed(name)));
    members.enter(admitted);
    return new RolloutStep(members.with(batches), running, admitted, homes, news, holds);
  }

  private void runCompartment(CompartmentSpec spec, BitSet population, Membership memory) {
    // A compartment without a strategy ignores any batch state left by an earlier policy.
    BatchState stored =
        spec.hasBatches()
            ? memory.batches().getOrDefault(spec.name(), BatchState.FIRST)
            : BatchState.FIRST;
    boolean thresholdDecides =
        !ignoreStops && Strategy.Thresholds.of(spec.strategy()).failureThreshold() > 0;
    Slots slots = new Slots(scope, population, departed, thresholdDecides);
    CompartmentRun.Result result =
        new CompartmentRun(spec, scope, population, members, slots)
            .run(stored, compartments.allAtOnce(), batch -> admits.test(spec.name(), batch));
    running.addAll(result.running());
    admitted.addAll(result.picked());
    news.addAll(result.news());
    result.hold().ifPresent(hold -> holds.put(spec.name(), hold));
    if (spec.hasBatches()) {
      batches.put(spec.name(), result.state());
    }
  }

  /// The compartment of each member of a running batch. A compartment without a strategy keeps no
  /// members: this reconcile drops its old batch state, so the next one would move them to other
  /// compartments, on top of the nodes admitted there meanwhile.
  private SortedMap<String, String> currentHomes(Membership memory) {
    SortedMap<String, String> homes = new TreeMap<>();
    if (compartments.byName().size() == 1) {
      return homes;
    }
    memory
        .batches()
        .forEach(
            (name, state) -> {
              CompartmentSpec spec = compartments.byName().get(name);
              if (spec != null && spec.hasBatches()) {
                state.currentBatchNodes().forEach(node -> homes.put(node, name));
              }
            });
    return homes;
  }

  private static SortedMap<String, BitSet> populations(ByName<String> homes) {
    SortedMap<String, BitSet> populations = new TreeMap<>();
    for (int node = 0; node < homes.size(); node++) {
      populations.computeIfAbsent(homes.value(node), _ -> new BitSet()).set(node);
    }
    return populations;
  }
}
