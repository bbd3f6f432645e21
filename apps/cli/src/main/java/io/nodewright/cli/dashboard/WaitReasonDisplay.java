package io.nodewright.cli.dashboard;

import io.nodewright.cli.explain.ExplainRenderer;
import io.nodewright.cli.explain.KubectlSuggestion;
import io.nodewright.cli.explain.Remedy;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/// A wait reason prepared for display, with the same remedy and diagnostic command as `explain`.
record WaitReasonDisplay(
    String title,
    String severity,
    String packageName,
    String message,
    String age,
    String remedy,
    String command) {

  static WaitReasonDisplay of(Rollout rollout, Verdict verdict, Instant now) {
    boolean quotesError =
        switch (verdict.reason()) {
          case RETRYING, TIMED_OUT, WAITS_FOR_INTERRUPT, REFUSED, POD_REJECTED -> true;
          default -> false;
        };
    return new WaitReasonDisplay(
        verdict.reason().word(),
        verdict.reason().severity().name().toLowerCase(Locale.ROOT),
        verdict.packageName(),
        quotesError ? rollout.redaction().apply(verdict.message()) : verdict.message(),
        verdict.since() instanceof Since.At(var time)
            ? ExplainRenderer.formatAge(Duration.between(time, now))
            : "",
        Remedy.of(rollout.name(), verdict, false),
        KubectlSuggestion.of(rollout.name(), verdict));
  }
}
