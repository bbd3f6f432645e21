package io.nodewright.engine.internal.admission;

import io.nodewright.engine.internal.facts.Scope;
import java.util.List;

/// The admission checks for nodes and for batches, each list in order of precedence.
public record Checks(List<AdmissionCheck> nodes, List<BatchCheck> batches) {

  @FunctionalInterface
  public interface Factory {
    Checks of(Scope scope);
  }
}
