package io.nodewright.engine.interrupt;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Whether the packages that need an interrupt on a node are ready to share one Job.
public sealed interface InterruptGroup {

  /// No package is waiting for an interrupt.
  record Nobody() implements InterruptGroup {}

  /// Some packages are ready for the interrupt, but wait for others to reach it.
  ///
  /// @param stragglers the packages that are still in an earlier stage
  record Waits(List<PackageRef> ready, List<PackageRef> stragglers) implements InterruptGroup {
    public Waits {
      ready = List.copyOf(ready);
      stragglers = List.copyOf(stragglers);
    }
  }

  /// All packages are ready.
  ///
  /// @param host the one package (not the machine) that the shared Job is created for
  /// @param covers all packages in the group, including `host`; fixed once the Job is created
  record Ready(Interrupt.Of interrupt, PackageRef host, SortedSet<PackageRef> covers)
      implements InterruptGroup {
    public Ready {
      covers = Collections.unmodifiableSortedSet(new TreeSet<>(covers));
    }
  }

  /// Groups the packages. Those whose Job has been deleted wait for the others again, because the
  /// stage that another package reruns may be what lets the interrupt succeed.
  static InterruptGroup of(Collection<Member> members) {
    List<Member> ready =
        members.stream().filter(member -> member.standing() != Member.Standing.BUSY).toList();
    if (ready.isEmpty()) {
      return new Nobody();
    }
    List<Member> busy = with(members, Member.Standing.BUSY);
    return busy.isEmpty() ? ready(ready) : new Waits(refs(ready), refs(busy));
  }

  private static InterruptGroup ready(List<Member> members) {
    Member host =
        members.stream()
            .max(
                Comparator.comparing((Member member) -> member.owed().type())
                    .thenComparing(Member::ref, Comparator.reverseOrder()))
            .orElseThrow(() -> new IllegalStateException("a group without members"));
    return switch (Merge.of(members.stream().map(Member::owed).toList())) {
      case Interrupt.Of merged -> new Ready(merged, host.ref(), new TreeSet<>(refs(members)));
      case Interrupt.None _ -> throw new IllegalStateException("members that owe nothing");
    };
  }

  private static List<Member> with(Collection<Member> members, Member.Standing standing) {
    return members.stream().filter(member -> member.standing() == standing).toList();
  }

  private static List<PackageRef> refs(List<Member> members) {
    return members.stream().map(Member::ref).sorted().toList();
  }
}
