package io.nodewright.api.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.revision.AttemptLog;
import io.nodewright.engine.revision.RevisionState;
import io.nodewright.engine.revision.RolloutSelector;
import io.nodewright.engine.rollout.LabelSelector;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RevisionStateAnnotationTest {

  @Test
  void attemptsAndTheSelectorAreReadAsTheyWereWritten() {
    Instant time = Instant.parse("2026-01-02T03:04:05Z");
    SortedMap<String, AttemptLog.Entry> entries = new TreeMap<>();
    for (AttemptLog.State each : AttemptLog.State.values()) {
      entries.put("uid-" + each, new AttemptLog.Entry("node", each));
    }
    LabelSelector selector =
        new LabelSelector(
            new TreeMap<>(Map.of("pool", "gpu")),
            List.of(
                new LabelSelector.Requirement(
                    "zone", LabelSelector.Operator.NOT_IN, List.of("a"))));
    RevisionState state =
        RevisionState.NONE.toBuilder()
            .attempts(new AttemptLog("abc", entries, new AttemptLog.Canaries(time, 3, true), time))
            .selector(new RolloutSelector(selector, true))
            .refusal("no quota")
            .refusalGeneration(7)
            .build();

    assertEquals(state, RevisionStateAnnotation.read(RevisionStateAnnotation.write(state)));
  }

  @Test
  void aStateFromBeforeTheAttemptLogHasNone() {
    assertEquals(
        RevisionState.NONE.toBuilder().sequence(2).build(),
        RevisionStateAnnotation.read("{\"sequence\":2,\"result\":\"Superseded\"}"));
  }
}
