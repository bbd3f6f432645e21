package io.nodewright.cli.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nodewright.cli.sequence.HostState.JournalEntry;
import io.nodewright.cli.sequence.UserAction.SetConfigKey;
import io.nodewright.cli.sequence.UserAction.Uninstall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests [HostSpecComparison] with faulty hosts, because with a correct operator it never finds a
/// difference.
class HostSpecComparisonTest {
  private static final TestPackageSpec INSTALLED =
      TestPackageSpec.initial(new TreeMap<>(Map.of("kernel.a", "v0", "service.a", "v0")));
  private static final TestPackageSpec KERNEL = INSTALLED.after(new SetConfigKey("kernel.a", "v1"));
  private static final TestPackageSpec SERVICE =
      INSTALLED.after(new SetConfigKey("service.a", "v1"));
  private static final TestPackageSpec PLAIN = INSTALLED.after(new SetConfigKey("plain.a", "v1"));
  private static final TestPackageSpec UNINSTALLED = INSTALLED.after(new Uninstall());
  private static final String NOT_IN_EFFECT = "in effect since the last boot or restart";

  static Stream<Arguments> histories() {
    return Stream.of(
        arguments("a first install needs no config interrupt", installed(), INSTALLED, ""),
        arguments("a missed edit is found", installed(), PLAIN, "files"),
        arguments("a plain key needs no interrupt", installed().step(PLAIN), PLAIN, ""),
        arguments("a reboot applies a kernel key", installed().step(KERNEL).reboot(), KERNEL, ""),
        arguments(
            "a reboot applies a service key", installed().step(SERVICE).reboot(), SERVICE, ""),
        arguments(
            "a restart applies a service key", installed().step(SERVICE).restart(), SERVICE, ""),
        arguments(
            "a restart does not apply a kernel key",
            installed().step(KERNEL).restart(),
            KERNEL,
            NOT_IN_EFFECT),
        arguments(
            "a reboot before the edit does not count",
            installed().reboot().step(KERNEL),
            KERNEL,
            NOT_IN_EFFECT),
        arguments(
            "a revert after the reboot needs another reboot",
            installed().step(KERNEL).reboot().step(INSTALLED),
            INSTALLED,
            NOT_IN_EFFECT),
        arguments(
            "a reinstall is a first install",
            installed().step(UNINSTALLED).step(KERNEL),
            KERNEL,
            ""),
        arguments("a package that was not removed is found", installed(), UNINSTALLED, "files"),
        arguments(
            "a repeated reboot is found",
            installed().step(KERNEL).reboot().reboot(),
            KERNEL,
            "rebooted more than once after config, with no step in between"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("histories")
  void comparesAHostWithTheSpec(
      String title, HostHistory history, TestPackageSpec spec, String difference) {
    assertEquals(difference, history.differences(spec, Interrupt.NONE));
  }

  @Test
  void requiresThePackagesOwnInterruptAfterInstallAndUninstall() {
    HostHistory history = installed();
    assertEquals(NOT_IN_EFFECT, history.differences(INSTALLED, Interrupt.REBOOT));
    assertEquals("", history.reboot().differences(INSTALLED, Interrupt.REBOOT));
    assertEquals(
        NOT_IN_EFFECT, history.step(UNINSTALLED).differences(UNINSTALLED, Interrupt.REBOOT));
    assertEquals("", history.reboot().differences(UNINSTALLED, Interrupt.REBOOT));
  }

  @Test
  void findsARebootWithoutACause() {
    RebootCauses causes = new RebootCauses(Interrupt.NONE);
    causes.edited(INSTALLED, KERNEL);
    assertEquals(List.of(), causes.settle(1));

    causes.edited(INSTALLED, SERVICE);
    causes.rerun();
    assertEquals(List.of("rebooted 1 time(s) for 0 cause(s)"), causes.settle(2));
  }

  private static HostHistory installed() {
    return new HostHistory().step(INSTALLED);
  }

  static final class HostHistory {
    private final List<JournalEntry> steps = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private int boot;

    HostHistory step(TestPackageSpec result) {
      steps.add(new JournalEntry("config", "1.0.0", "boot-" + boot, calls.size(), result.files()));
      return this;
    }

    HostHistory reboot() {
      calls.add("reboot");
      boot++;
      return this;
    }

    HostHistory restart() {
      calls.add("restart " + TestPackage.CONFIG_SERVICE);
      return this;
    }

    /// The kinds of the differences, without their values.
    String differences(TestPackageSpec spec, Interrupt interrupt) {
      HostState host = new HostState(steps.getLast().files(), "boot-" + boot, steps, calls);
      return String.join(
          "; ",
          HostSpecComparison.differences(host, spec, interrupt).stream()
              .map(difference -> difference.split(":", 2)[0])
              .toList());
    }
  }
}
