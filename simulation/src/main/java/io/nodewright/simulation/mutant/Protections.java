package io.nodewright.simulation.mutant;

import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.reconcile.Planner;
import io.nodewright.engine.Engine;
import java.util.EnumSet;
import java.util.Set;

/// Which protections the model keeps.
public final class Protections {

  /// All, as the operator does.
  public static final Protections ALL = new Protections(EnumSet.noneOf(Protection.class));

  private final Set<Protection> off;

  private Protections(Set<Protection> off) {
    this.off = off;
  }

  /// All but these.
  public static Protections without(Protection left, Protection... andThese) {
    return new Protections(EnumSet.of(left, andThese));
  }

  /// Whether it is kept.
  public boolean on(Protection protection) {
    return !off.contains(protection);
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
