package io.nodewright.engine.interrupt;

import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.engine.SeededInputs;
import io.nodewright.engine.interrupt.Member.Standing;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Which interrupt a package needs, and how the interrupts of several packages are merged.
class MergeTest {

  private static final Interrupt NONE = new Interrupt.None();

  @ParameterizedTest(name = "{0}")
  @MethodSource("requiredInterrupts")
  void requiredInterrupt(
      String title, PackageSpec spec, PackageRecord record, List<String> changed, Interrupt owed) {
    assertEquals(owed, OwedInterrupt.of(spec, record, changed));
  }

  static Stream<Arguments> requiredInterrupts() {
    PackageSpec reboot = aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT).build();
    PackageSpec service = with(aPackage("p", "1.0.0").build(), "a*", service("x"));
    PackageSpec both =
        with(aPackage("p", "1.0.0").interrupt(Interrupt.Type.REBOOT).build(), "a*", service("x"));
    return Stream.of(
        arguments(
            "a first install needs the package's own interrupt",
            reboot,
            at(reboot, Stage.APPLY, true),
            List.of(),
            of(Interrupt.Type.REBOOT)),
        arguments(
            "a pending interrupt is merged with that of a changed key, and the stronger one wins",
            both,
            at(both, Stage.CONFIG, true),
            List.of("a.conf"),
            of(Interrupt.Type.REBOOT)),
        arguments(
            "with no pending interrupt, only the changed key's interrupt is needed",
            both,
            at(both, Stage.CONFIG, false),
            List.of("a.conf"),
            service("x")),
        arguments(
            "a changed key that matches no pattern needs no interrupt",
            both,
            at(both, Stage.CONFIG, false),
            List.of("b.conf"),
            NONE),
        arguments(
            "a changed key that matches a glob needs that glob's interrupt",
            service,
            at(service, Stage.CONFIG, false),
            List.of("a.properties"),
            service("x")),
        arguments(
            "a package with no interrupt and no changed key needs none",
            service,
            at(service, Stage.CONFIG, false),
            List.of(),
            NONE),
        arguments(
            "an uninstall needs the package's interrupt regardless of interruptPending",
            reboot,
            at(reboot, Stage.UNINSTALL, false),
            List.of(),
            of(Interrupt.Type.REBOOT)),
        arguments(
            "a record without interruptPending needs no interrupt",
            reboot,
            at(reboot, Stage.CONFIG, false),
            List.of(),
            NONE));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("groups")
  void group(String title, List<Member> members, InterruptGroup expected) {
    assertEquals(expected, InterruptGroup.of(members));
  }

  static Stream<Arguments> groups() {
    return Stream.of(
        arguments(
            "service lists are merged, and the first package by name owns the Job",
            List.of(ready("zeb", service("cron")), ready("dax", service("containerd", "foobar"))),
            group("dax", service("containerd", "cron", "foobar"), "dax", "zeb")),
        arguments(
            "a reboot wins and drops the services",
            List.of(ready("dexter", of(Interrupt.Type.REBOOT)), ready("alan", service("rsyslog"))),
            group("dexter", of(Interrupt.Type.REBOOT), "alan", "dexter")),
        arguments(
            "restartAllServices takes precedence over service and noop",
            List.of(
                ready("a", of(Interrupt.Type.NOOP)),
                ready("b", of(Interrupt.Type.RESTART_ALL_SERVICES)),
                ready("c", service("x"))),
            group("b", of(Interrupt.Type.RESTART_ALL_SERVICES), "a", "b", "c")),
        arguments(
            "a package that is not ready holds back the others",
            List.of(
                ready("a", of(Interrupt.Type.REBOOT)), member("b", service("x"), Standing.BUSY)),
            new InterruptGroup.Waits(List.of(ref("a")), List.of(ref("b")))),
        arguments(
            "nothing runs if no package is ready",
            List.of(member("b", service("x"), Standing.BUSY)),
            new InterruptGroup.Nobody()),
        arguments(
            "packages whose Job is gone merge with those that have become ready",
            List.of(
                ready("late", of(Interrupt.Type.REBOOT)),
                member("a", service("x"), Standing.BEGUN),
                member("b", service("y"), Standing.BEGUN)),
            group("late", of(Interrupt.Type.REBOOT), "a", "b", "late")),
        arguments(
            "duplicates are dropped and the union is sorted",
            List.of(ready("a", service("containerd")), ready("b", service("cron", "containerd"))),
            group("a", service("containerd", "cron"), "a", "b")),
        arguments(
            "a single package keeps its order, without duplicates",
            List.of(ready("a", service("cron", "containerd", "cron"))),
            group("a", service("cron", "containerd"), "a")));
  }

  @Test
  void theOrderOfMembersChangesNothing() {
    SeededInputs.check(
        1000,
        seeded -> {
          List<Member> members = members(seeded);
          Random random = seeded.random();
          List<Member> shuffled = new ArrayList<>(members);
          Collections.shuffle(shuffled, random);
          assertEquals(InterruptGroup.of(members), InterruptGroup.of(shuffled));
        });
  }

  @Test
  void mergingIsAssociative() {
    SeededInputs.check(
        1000,
        seeded -> {
          List<Interrupt.Of> some = interrupts(seeded);
          List<Interrupt.Of> others = interrupts(seeded);
          List<Interrupt.Of> all = new ArrayList<>(some);
          all.addAll(others);
          List<Interrupt.Of> steps = new ArrayList<>();
          for (List<Interrupt.Of> part : List.of(some, others)) {
            if (Merge.of(part) instanceof Interrupt.Of merged) {
              steps.add(merged);
            }
          }
          assertEquals(asSet(Merge.of(all)), asSet(Merge.of(steps)));
        });
  }

  private static Object asSet(Interrupt interrupt) {
    return switch (interrupt) {
      case Interrupt.None none -> none;
      case Interrupt.Of(Interrupt.Type type, List<String> services) ->
          List.of(type, new TreeSet<>(services));
    };
  }

  private static InterruptGroup group(String host, Interrupt.Of interrupt, String... covers) {
    TreeSet<PackageRef> refs = new TreeSet<>();
    Stream.of(covers).map(MergeTest::ref).forEach(refs::add);
    return new InterruptGroup.Ready(interrupt, ref(host), refs);
  }

  private static Member ready(String name, Interrupt.Of owed) {
    return member(name, owed, Standing.READY);
  }

  private static Member member(String name, Interrupt.Of owed, Standing standing) {
    return new Member(ref(name), owed, standing);
  }

  private static PackageRef ref(String name) {
    return new PackageRef(name, "1.0.0");
  }

  private static Interrupt.Of of(Interrupt.Type type) {
    return new Interrupt.Of(type, List.of());
  }

  private static Interrupt.Of service(String... services) {
    return new Interrupt.Of(Interrupt.Type.SERVICE, List.of(services));
  }

  private static PackageRecord at(PackageSpec spec, Stage stage, boolean pending) {
    return PackageRecord.starting(spec, stage, pending);
  }

  private static PackageSpec with(PackageSpec spec, String pattern, Interrupt.Of interrupt) {
    SortedMap<String, Interrupt.Of> configInterrupts = new TreeMap<>();
    configInterrupts.put(pattern, interrupt);
    return new PackageSpec(
        spec.ref(),
        spec.image(),
        spec.containerSha(),
        spec.agentImageOverride(),
        spec.interrupt(),
        spec.dependsOn(),
        spec.configMap(),
        configInterrupts,
        spec.env(),
        spec.resources(),
        spec.gracefulShutdown(),
        spec.stageTimeout(),
        spec.uninstallEnabled(),
        spec.uninstallApply());
  }

  private static Interrupt.Of anyInterrupt(SeededInputs seeded) {
    return new Interrupt.Of(
        seeded.oneOf(List.of(Interrupt.Type.values())),
        seeded.list(0, 3, () -> seeded.oneOf(List.of("a", "b", "c"))));
  }

  private static List<Interrupt.Of> interrupts(SeededInputs seeded) {
    return seeded.list(0, 4, () -> anyInterrupt(seeded));
  }

  private static List<Member> members(SeededInputs seeded) {
    return seeded.list(0, 5, () -> seeded.oneOf(List.of("p", "q", "r", "s", "t"))).stream()
        .distinct()
        .map(name -> member(name, anyInterrupt(seeded), seeded.oneOf(List.of(Standing.values()))))
        .toList();
  }
}
