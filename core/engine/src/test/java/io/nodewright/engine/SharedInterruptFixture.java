package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;

import io.nodewright.engine.lifecycle.Attempt.ContainerState;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs each test for a package that interrupts alone, and for the first and the last of three that
/// share the Job. The Job is always named after `a`.
@ParameterizedClass(name = "{1} of {0}")
@CsvSource({"a, a", "a b c, a", "a b c, c"})
abstract class SharedInterruptFixture {

  static final ContainerState BACK_OFF = new ContainerState.Waiting("CrashLoopBackOff", "back-off");

  final List<String> names;
  final String affected;
  final SortedMap<String, Fixtures.PackageBuilder> packages = new TreeMap<>();
  final TestFleet fleet = new TestFleet().nodes("n1");

  SharedInterruptFixture(String names, String affected) {
    this.names = List.of(names.split(" "));
    this.affected = affected;
    this.names.forEach(name -> packages.put(name, restarting(name, "1.0.0")));
  }

  static Fixtures.PackageBuilder restarting(String name, String version) {
    return aPackage(name, version).restarting(name).config("k", "typo");
  }

  Fixtures.NodeWrightBuilder spec() {
    Fixtures.NodeWrightBuilder spec = aNodeWright("nw");
    packages.values().forEach(spec::with);
    return spec;
  }

  TestFleet reachInterrupt() {
    fleet.nodeWright(spec()).settle();
    for (int stage = 0; stage < 2; stage++) {
      names.forEach(name -> fleet.complete("n1", name));
      fleet.settle();
    }
    fleet.allActions().clear();
    return fleet;
  }

  String sharedBy() {
    return names.size() == 1 ? "" : " (shared by a, b, c)";
  }
}
