package io.nodewright.engine.rollout;

import io.nodewright.engine.names.ByName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Runs the batch algorithm for one compartment: resumes the members (nodes that have joined the
/// rollout), scores a finished batch and starts the next. Nodes are indexes into `scope`.
final class CompartmentBatcher {
  private final CompartmentSpec spec;
  private final ByName<RolloutNode> scope;
  private final BitSet population;
  private final MutableMembership members;
  private final CompartmentBudget slots;
  private final OutcomeCounts tally;
  private final Rollout.Controls controls;
  private final boolean rolling;
  private final SortedSet<String> running = new TreeSet<>();
  private final SortedSet<String> picked = new TreeSet<>();
  private final List<BatchNews> events = new ArrayList<>();
  private final List<Integer> progressing = new ArrayList<>();
  private boolean waiting;

  /// @param running batch members that may run stages
  /// @param picked nodes that joined the batch in this reconcile
  /// @param hold why nothing proceeds, if the budget is the cause
  record Result(
      BatchState state,
      SortedSet<String> running,
      SortedSet<String> picked,
      List<BatchNews> events,
      Optional<BudgetHold> hold) {}

  CompartmentBatcher(
      CompartmentSpec spec,
      ByName<RolloutNode> scope,
      BitSet population,
      MutableMembership members,
      CompartmentBudget slots,
      Rollout.Controls controls,
      boolean rolling) {
    this.rolling = rolling;
    this.controls = controls;
    this.spec = spec;
    this.scope = scope;
    this.population = population;
    this.members = members;
    this.slots = slots;
    this.tally = tally(population);
  }

  /// @param allAtOnce whether nodes may join without waiting for the running batch to end
  Result run(BatchState stored, boolean allAtOnce, int maxJoining) {
    BitSet current = currentBatch(stored);
    boolean unchanged =
        members.adopted().isEmpty() && current.cardinality() == stored.currentBatchNodes().size();
    BatchState state = unchanged ? stored : stored.withMembers(names(current));
    resume(current, size(state));
    boolean ended = population.stream().noneMatch(this::keepsBatchOpen);
    if (ended) {
      state = evaluate(current, state);
    }
    if ((ended || allAtOnce || rolling) && controls.admits().test(spec.name(), state)) {
      state = admit(state, maxJoining);
    }
    boolean held = waiting && progressing.isEmpty() && picked.isEmpty();
    return new Result(
        state, running, picked, events, held ? slots.hold(size(state)) : Optional.empty());
  }

  private int size(BatchState state) {
    if (spec.budget() instanceof Budget.Count(int nodes) && nodes == 0) {
      return 0;
    }
    return BatchGrowth.nextSize(
        spec.strategy(),
        spec.budget().ceiling(tally.nodes()),
        state,
        tally.progress(),
        tally.nodes());
  }

  private BitSet currentBatch(BatchState stored) {
    BitSet kept = new BitSet();
    scope.placesOfNames(stored.currentBatchNodes()).stream()
        .filter(node -> members.contains(node) || outcome(node) == RolloutNode.Outcome.COMPLETE)
        .forEach(kept::set);
    if (kept.isEmpty() && !stored.shouldStop()) {
      // Put cordoned nodes back into the batch. A node that a user has reset keeps its cordon, and
      // the result of its retry must count towards the batch's success rate.
      members.adopted().stream()
          .mapToInt(scope::place)
          .filter(node -> population.get(node) && scope.value(node).runs())
          .filter(node -> disruption(node).cordoned())
          .forEach(kept::set);
    }
    return kept;
  }

  private void resume(BitSet current, int size) {
    // If the batch size has shrunk, the running batch still finishes, but new cordons must fit the
    // new size.
    int limit = Math.max(size, rolling ? slots.taken() : members.countIn(current));
    List<Integer> eligible =
        population.stream()
            .filter(node -> members.contains(node) && scope.value(node).eligible())
            .boxed()
            .sorted(resumeOrder(current))
            .toList();

    for (int node : eligible) {
      boolean cordons = disruption(node).wantsCordon();
      if (outcome(node) == RolloutNode.Outcome.ERRORING) {
        // An erroring node keeps running, so that its other packages can still proceed.
        if (!cordons || slots.claim(node, size)) {
          running.add(scope.name(node));
        }
      } else if (scope.value(node).runs()) {
        if (progressing.size() < Math.max(1, limit) && slots.claim(node, cordons ? size : limit)) {
          running.add(scope.name(node));
          progressing.add(node);
        } else {
          waiting = true;
        }
      }
    }
  }

  /// The order in which batch members resume. Nodes that hold a slot come first, because only their
  /// progress frees one.
  private Comparator<Integer> resumeOrder(BitSet current) {
    return Comparator.comparing((Integer node) -> !disruption(node).holdsSlot())
        .thenComparing(node -> disruption(node).cordon() != Disruption.Cordon.PENDING)
        .thenComparing(node -> !scope.value(node).urgent())
        .thenComparing(node -> !current.get(node))
        .thenComparing(members::pickedAt);
  }

  private boolean keepsBatchOpen(int node) {
    return members.contains(node)
        ? scope.value(node).keepsBatchOpen()
        : scope.value(node).hasStrayPod();
  }

  private BatchState evaluate(BitSet current, BatchState state) {
    OutcomeCounts batch = tally(current);
    BatchEvaluation evaluation =
        BatchEvaluation.of(
            spec,
            state,
            new BatchEvaluation.Counts(
                batch.nodes(),
                batch.complete(),
                batch.erroring(),
                batch.blocked(),
                tally.nodes(),
                tally.erroring(),
                controls.safetyLimitAtStart() ? tally.progressWithout(batch) : tally.progress()));
    events.addAll(evaluation.events());
    return evaluation.state();
  }

  /// Fills the free slots with waiting nodes. Nodes that cannot proceed and hold no slot leave the
  /// batch.
  private BatchState admit(BatchState state, int maxJoining) {
    waiting |= population.stream().anyMatch(this::candidate);
    next(Math.min(maxJoining, slots.free(size(state) - strayPods()))).stream()
        .takeWhile(members::reserve)
        .forEach(node -> picked.add(scope.name(node)));
    if (picked.isEmpty() || rolling) {
      return state;
    }
    events.add(new BatchNews.Started(spec.name(), state.currentBatch(), List.copyOf(picked)));
    SortedSet<String> inBatch = new TreeSet<>(picked);
    for (String name : state.currentBatchNodes()) {
      if (scope.value(scope.place(name)).staysInBatch()) {
        inBatch.add(name);
      }
    }
    return state.withMembers(inBatch);
  }

  /// The nodes to start: first the urgent ones, such as failed nodes in a rollback, then those that
  /// the [NodePicker] chooses.
  private List<Integer> next(int free) {
    List<Integer> next = new ArrayList<>();
    candidates(true).limit(free).forEach(next::add);
    if (next.size() < free) {
      List<Integer> started = Stream.concat(progressing.stream(), next.stream()).toList();
      next.addAll(controls.picker().pick(candidates(false), started, free - next.size()));
    }
    return next;
  }

  private IntStream candidates(boolean urgent) {
    return population.stream()
        .filter(node -> candidate(node) && scope.value(node).urgent() == urgent);
  }

  /// With `strategy: Rolling`, the number of slots to set aside for nodes that may still run the
  /// pod of a deleted Job. With batches this is 0, because such a node delays the next batch
  /// instead.
  private int strayPods() {
    return rolling
        ? (int)
            population.stream()
                .filter(node -> !members.contains(node) && keepsBatchOpen(node))
                .count()
        : 0;
  }

  private boolean candidate(int node) {
    return !members.contains(node) && scope.value(node).runs();
  }

  private RolloutNode.Outcome outcome(int node) {
    return scope.value(node).outcome();
  }

  private Disruption disruption(int node) {
    return scope.value(node).disruption();
  }

  private record OutcomeCounts(int nodes, int complete, int erroring, int blocked) {
    /// The percentage of the compartment's nodes that are complete or failed.
    int progress() {
      return nodes == 0 ? 0 : (complete + erroring) * 100 / nodes;
    }

    int progressWithout(OutcomeCounts batch) {
      return new OutcomeCounts(nodes, complete - batch.complete, erroring - batch.erroring, 0)
          .progress();
    }
  }

  private OutcomeCounts tally(BitSet nodes) {
    int complete = 0;
    int erroring = 0;
    int blocked = 0;
    for (int node = nodes.nextSetBit(0); node >= 0; node = nodes.nextSetBit(node + 1)) {
      switch (outcome(node)) {
        case NONE -> {}
        case COMPLETE -> complete++;
        case ERRORING -> erroring++;
        case BLOCKED -> blocked++;
      }
    }
    return new OutcomeCounts(nodes.cardinality(), complete, erroring, blocked);
  }

  private SortedSet<String> names(BitSet nodes) {
    SortedSet<String> names = new TreeSet<>();
    nodes.stream().forEach(node -> names.add(scope.name(node)));
    return names;
  }
}
