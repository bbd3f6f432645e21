package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.facts.Scope;
import java.util.List;

/// The checks that nodes and batches must pass to start, each list in order of precedence.
public record Checks(List<AdmissionCheck> nodes, List<BatchCheck> batches) {

  @FunctionalInterface
  public interface Factory {
    Checks of(Scope scope);
  }
}
