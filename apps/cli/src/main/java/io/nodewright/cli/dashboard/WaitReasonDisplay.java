package io.nodewright.cli.dashboard;

import io.nodewright.cli.explain.DriftText;
import io.nodewright.cli.explain.ExplainRenderer;
import io.nodewright.cli.explain.KubectlSuggestion;
import io.nodewright.cli.explain.WaitMasking;
import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.internal.shared.Remedies;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A wait reason or drift finding, with the same remedy and diagnostic command as `explain`.
record WaitReasonDisplay(
    String title,
    String severity,
    String badge,
    String packageName,
    String message,
    String age,
    String remedy,
    String command) {
  private static final Pattern FINAL_COMMAND = Pattern.compile("kubectl nodewright [^`,;]*$");

  static WaitReasonDisplay of(Rollout rollout, Verdict verdict, Instant now) {
    String severity = verdict.reason().severity().name().toLowerCase(Locale.ROOT);
    return new WaitReasonDisplay(
        verdict.reason().word(),
        severity,
        severity,
        verdict.packageName(),
        WaitMasking.masked(verdict, rollout.masker()).message(),
        verdict.since() instanceof Since.At(var time)
            ? "for " + ExplainRenderer.formatAge(Duration.between(time, now))
            : "",
        Remedies.of(rollout.name(), verdict, false),
        KubectlSuggestion.of(rollout.name(), verdict));
  }

  static WaitReasonDisplay of(Rollout rollout, DriftFinding finding, Instant now) {
    String age = DriftText.age(finding, now);
    return new WaitReasonDisplay(
        finding.state().word(),
        rank(finding.state()).name().toLowerCase(Locale.ROOT),
        finding.state().drifted() ? "drifted" : "unknown",
        finding.packageName(),
        rollout.masker().mask(finding.message()),
        age.isEmpty() ? "" : "checked " + age + " ago",
        finding.remedy(),
        DriftText.details(finding));
  }

  /// Maps a drift state to a wait reason severity, so that both are sorted and colored alike.
  static Verdict.Severity rank(DriftFinding.State state) {
    return switch (state) {
      case CLEAN, NOT_CHECKED -> Verdict.Severity.NONE;
      case NOT_FULLY_PATCHED, UNKNOWN, REPAIRING -> Verdict.Severity.HELD;
      case DRIFTED -> Verdict.Severity.BLOCKED;
      case REPAIRS_EXHAUSTED -> Verdict.Severity.FAILED;
    };
  }

  /// A piece of a remedy: prose, or a command that is in backticks or ends the remedy.
  record RemedyFragment(String text, boolean code) {}

  List<RemedyFragment> remedyParts() {
    String[] parts = FINAL_COMMAND.matcher(remedy).replaceFirst("`$0`").split("`", -1);
    return IntStream.range(0, parts.length)
        .mapToObj(i -> new RemedyFragment(parts[i], i % 2 == 1))
        .toList();
  }
}
