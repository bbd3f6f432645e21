package io.nodewright.cli.sequence;

import io.nodewright.cli.sequence.HostState.JournalEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Compares a host with the spec. Replays the test package's journal of steps to find which files
/// were present at the last boot or service restart, and so are in effect.
final class HostSpecComparison {
  private final List<String> differences = new ArrayList<>();
  private final SortedMap<String, String> inEffect = new TreeMap<>();
  private final HostState host;
  private JournalEntry last;

  private HostSpecComparison(HostState host) {
    this.host = host;
    String firstBoot = host.steps().isEmpty() ? host.bootId() : host.steps().getFirst().bootId();
    last = new JournalEntry("", "", firstBoot, 0, new TreeMap<>());
  }

  /// Returns the differences between the host and the spec.
  ///
  /// @param interrupt the interrupt that the package itself declares
  static List<String> differences(HostState host, TestPackageSpec spec, Interrupt interrupt) {
    HostSpecComparison check = new HostSpecComparison(host);
    host.steps().forEach(check::replay);
    check.replayInterrupts(host.bootId(), host.calls().size());
    check.compare("files", spec.files(), host.files(), _ -> true);
    // An uninstall triggers only the package's own interrupt, not config interrupts.
    Predicate<String> declared =
        file ->
            file.equals(TestPackage.VERSION)
                ? interrupt != Interrupt.NONE
                : declaresInterrupt(file) && !spec.uninstalling();
    check.compare(
        "in effect since the last boot or restart", spec.files(), check.inEffect, declared);
    return check.differences;
  }

  private void replay(JournalEntry step) {
    replayInterrupts(step.bootId(), step.calls());
    // A first install triggers no config interrupt, so treat its config as in effect at once.
    if (last.files().keySet().stream().noneMatch(HostSpecComparison::declaresInterrupt)) {
      takeEffect(step.files(), HostSpecComparison::declaresInterrupt);
    }
    last = step;
  }

  private void replayInterrupts(String bootId, int callCount) {
    List<String> calls = host.calls().subList(last.calls(), callCount);
    if (!bootId.equals(last.bootId())) {
      takeEffect(last.files(), _ -> true);
    }
    if (calls.contains("restart " + TestPackage.CONFIG_SERVICE)) {
      takeEffect(last.files(), file -> file.startsWith(TestPackage.SERVICE_KEYS));
    }
    if (calls.contains("restart " + TestPackage.PACKAGE_SERVICE)) {
      takeEffect(last.files(), TestPackage.VERSION::equals);
    }
    if (Collections.frequency(calls, "reboot") > 1) {
      differences.add("rebooted more than once after " + last.mode() + ", with no step in between");
    }
  }

  private void takeEffect(SortedMap<String, String> files, Predicate<String> affected) {
    inEffect.keySet().removeIf(affected);
    inEffect.putAll(select(files, affected));
  }

  private void compare(
      String what,
      SortedMap<String, String> expected,
      SortedMap<String, String> actual,
      Predicate<String> compared) {
    if (!select(expected, compared).equals(select(actual, compared))) {
      differences.add(
          "%s: expected %s, found %s"
              .formatted(what, select(expected, compared), select(actual, compared)));
    }
  }

  private static SortedMap<String, String> select(
      SortedMap<String, String> files, Predicate<String> wanted) {
    SortedMap<String, String> selected = new TreeMap<>(files);
    selected.keySet().removeIf(wanted.negate());
    return selected;
  }

  private static boolean declaresInterrupt(String file) {
    return file.startsWith(TestPackage.KERNEL_KEYS) || file.startsWith(TestPackage.SERVICE_KEYS);
  }
}
