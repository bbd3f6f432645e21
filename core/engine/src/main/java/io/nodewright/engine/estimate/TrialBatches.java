package io.nodewright.engine.estimate;

import io.nodewright.engine.rollout.BatchGrowth;
import io.nodewright.engine.rollout.BatchState;
import io.nodewright.engine.rollout.CompartmentSpec;
import io.nodewright.engine.rollout.Scheduling;
import java.util.Collections;

/// The batches of one compartment during a [MonteCarloTrial], in which every batch succeeds.
final class TrialBatches {
  private final RemainingWork.Compartment compartment;
  private final Scheduling scheduling;
  private int size;
  private int running;
  private int toStart;

  TrialBatches(RemainingWork.Compartment compartment, int running, Scheduling scheduling) {
    this.compartment = compartment;
    this.running = running;
    this.scheduling = scheduling;
    size = sizeAfter(compartment.batch().lastBatchSize());
    toStart = running + compartment.batchLeft() == 0 ? size : compartment.batchLeft();
  }

  boolean admits(int nodes) {
    return running + nodes <= size && (scheduling.rolling() || toStart >= nodes);
  }

  boolean idle() {
    return running == 0;
  }

  void start() {
    running++;
    toStart--;
  }

  void finish() {
    running--;
    if (idle() && (toStart == 0 || !scheduling.groupBy().isEmpty())) {
      size = sizeAfter(size);
      toStart = size;
    }
  }

  private int sizeAfter(int last) {
    CompartmentSpec spec = compartment.spec();
    int ceiling = spec.budget().ceiling(compartment.population());
    BatchState state = new BatchState(1, 0, 0, 0, last, false, false, Collections.emptySortedSet());
    return ceiling == 0
        ? 0
        : BatchGrowth.nextSize(spec.strategy(), ceiling, state, 0, compartment.population());
  }
}
