package io.nodewright.cli.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.drain.BlockReason;
import io.nodewright.engine.internal.shared.Remedies;
import io.nodewright.engine.status.Verdict;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubectlSuggestionTest {
  @ParameterizedTest
  @CsvSource({
    "POD_DISRUPTION_BUDGET, kubectl get poddisruptionbudgets -A",
    "BUDGET_OTHER_REBOOT, kubectl get poddisruptionbudgets -A",
    "UNMANAGED_POD, kubectl get pods -A --field-selector spec.nodeName=n1",
    "EVICTION_FAILED, kubectl get pods -A --field-selector spec.nodeName=n1"
  })
  void budgetsAreSuggestedOnlyIfOneBlocksTheDrain(BlockReason reason, String command) {
    Verdict wait =
        Verdict.onAllNodes("", Verdict.Reason.DRAIN_BLOCKED, "blocked", Remedies.ofBlocker(reason))
            .on("n1");

    assertEquals(command, KubectlSuggestion.of("nw", wait));
  }
}
