package io.nodewright.simulation.mutant;

import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.reconcile.Planner;
import io.nodewright.engine.Engine;
import java.util.EnumSet;
import java.util.Set;

/// The safeguards that are enabled in a run.
public final class Safeguards {

  /// Every safeguard, as in production.
  public static final Safeguards ALL = new Safeguards(EnumSet.noneOf(Safeguard.class));

  private final Set<Safeguard> off;

  private Safeguards(Set<Safeguard> off) {
    this.off = off;
  }

  public static Safeguards without(Safeguard left, Safeguard... andThese) {
    return new Safeguards(EnumSet.of(left, andThese));
  }

  public boolean on(Safeguard safeguard) {
    return !off.contains(safeguard);
  }

  /// The API, wrapped if a safeguard is disabled.
  public KubeApi applyTo(KubeApi api) {
    return off.isEmpty() ? api : new MutantApi(api, this);
  }

  /// The engine, wrapped if a safeguard is disabled.
  public Planner planner() {
    return off.isEmpty() ? new Engine()::decide : new Mutations(this)::decide;
  }
}
