package io.nodewright.engine.interrupt;

import io.nodewright.engine.lifecycle.Interrupt;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Merges several interrupts into one, regardless of their order. The most disruptive type wins. If
/// that is `service`, the services are combined.
public final class Merge {

  private Merge() {}

  /// The merged interrupt, or [Interrupt.None] for an empty collection. A single service list keeps
  /// its order, without duplicates; combined lists are sorted.
  public static Interrupt of(Collection<Interrupt.Of> interrupts) {
    return interrupts.stream()
        .map(Interrupt.Of::type)
        .max(Interrupt.Type::compareTo)
        .map(type -> (Interrupt) new Interrupt.Of(type, services(type, interrupts)))
        .orElse(new Interrupt.None());
  }

  private static List<String> services(Interrupt.Type winner, Collection<Interrupt.Of> interrupts) {
    if (winner != Interrupt.Type.SERVICE) {
      return List.of(); // only the type `service` has services
    }
    List<Interrupt.Of> winners =
        interrupts.stream().filter(each -> each.type() == winner).distinct().toList();
    if (winners.size() == 1) {
      return winners.getFirst().services().stream().distinct().toList();
    }
    SortedSet<String> united = new TreeSet<>();
    winners.forEach(each -> united.addAll(each.services()));
    return List.copyOf(united);
  }
}
